"""The queries of query_model.py in small pages, on three secure nodes whose replicas differ.

Each node misses a third of the writes, and neither hints nor repair bring them. QUERY_SEED selects other data
and queries.
"""

import os
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any

import pytest
from harness import SecureCluster, say, wait_until, workspace
from query_model import DEFINITION, INDEXED, Query, Table

from cassandra import ConsistencyLevel
from cassandra.policies import ConstantReconnectionPolicy
from cassandra.query import SimpleStatement, tuple_factory

NODES = [f"127.0.151.{number}" for number in (1, 2, 3)]
SEED = int(os.environ.get("QUERY_SEED", 1))
ONE, QUORUM, ALL = ConsistencyLevel.ONE, ConsistencyLevel.QUORUM, ConsistencyLevel.ALL


class Scenario:
    def __init__(self, nodes: SecureCluster) -> None:
        self.nodes, self.random = nodes, Random(SEED)
        self.session = nodes.connect(reconnection_policy=ConstantReconnectionPolicy(0.2, None),
                                     schema_metadata_enabled=False)
        self.session.row_factory = tuple_factory
        self.two = Table("rf2.t", self.random, 10, 4)
        self.three = Table("rf3.t", self.random, 10, 4)
        self.wide = Table("rf3.wide", self.random, 3, 150)  # an index search takes several rounds
        self.equal = Table("rf3.equal", self.random, 10, 4)  # the coordinator reads its own copy
        for factor in (2, 3):
            self.session.execute(f"CREATE KEYSPACE rf{factor} WITH replication ="
                                 f" {{'class': 'NetworkTopologyStrategy', 'dc1': {factor}}}")
        for table in (self.two, self.three, self.wide, self.equal):
            self.session.execute(f"CREATE TABLE {table.name} {DEFINITION}")
            for column in INDEXED:
                self.session.execute(f"CREATE INDEX ON {table.name} ({column}) USING 'sai'")
        self.session.execute("CREATE TABLE rf3.near (k int, c int, x vector<float, 1>, PRIMARY KEY (k, c))"
                             " WITH read_repair = 'NONE'")
        self.session.execute("CREATE INDEX ON rf3.near (x) USING 'sai'"
                             " WITH OPTIONS = {'similarity_function': 'euclidean'}")
        for c in range(12):
            self.execute(f"INSERT INTO rf3.near (k, c, x) VALUES (0, {c}, [{c}])", ALL)

    def execute(self, statement: str, level: int) -> Any:
        return self.session.execute(SimpleStatement(statement, consistency_level=level))

    def run_without(self, node: str) -> None:
        self.nodes.admin(node, "flush", {})
        self.nodes.command("kill", node)
        self.await_live([each for each in NODES if each != node])
        self.write(self.two, 70, ONE)
        self.write(self.three, 70, QUORUM)
        self.write(self.wide, 800, QUORUM)
        c = NODES.index(node)
        self.execute(f"UPDATE rf3.near SET x = [99] WHERE k = 0 AND c IN ({c}, {c + 3})", QUORUM)
        self.execute(f"DELETE FROM rf3.near WHERE k = 0 AND c = {c + 6}", QUORUM)
        self.check([(self.three, QUORUM)] * 30)
        self.nodes.command("restart", node)
        self.await_live(NODES)
        self.write(self.equal, 70, ALL)

    def await_live(self, live: list[str]) -> None:
        def seen_by(node: str) -> list[str]:
            members = self.nodes.admin(node, "status")["datacenters"][0]["nodes"]
            return sorted(each["address"] for each in members if each["status"].upper() == "UP")

        wait_until(f"only {live} are up", lambda: all(seen_by(node) == live for node in live))

    def write(self, table: Table, count: int, level: int) -> None:
        for _ in range(count):
            self.execute(table.write(), level)

    def check(self, targets: list[tuple[Table, int]]) -> None:
        """Checks one query for each table and consistency level."""
        cases = [(table.query(), level, self.random.randint(1, 7), self.random.random() < 0.1)
                 for table, level in targets]
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda case: self.check_query(*case), cases))

    def check_query(self, query: Query, level: int, size: int, is_prepared: bool) -> None:
        statement: Any = SimpleStatement(query.with_literals())
        if is_prepared:
            statement = self.session.prepare(query.text).bind(query.values)
        size += len(query.expected) // 4
        statement.consistency_level, statement.fetch_size = level, size
        context = f"seed {SEED}, pages of {size}: {query.with_literals()}"
        try:
            result = self.session.execute(statement)
            pages = [result.current_rows]
            while result.has_more_pages and len(pages) <= len(query.expected):
                result.fetch_next_page()
                pages.append(result.current_rows)
        except Exception as error:
            raise AssertionError(context) from error
        assert [row for page in pages for row in page] == query.expected, context
        assert max(map(len, pages)) <= size and not result.has_more_pages, context

    def replicas_differ(self) -> bool:
        select = SimpleStatement(f"SELECT * FROM {self.three.name}", consistency_level=ONE)
        return len({str(list(self.session.execute(select))) for _ in NODES}) > 1


@pytest.fixture(scope="module")
def scenario() -> Iterator[Scenario]:
    with workspace() as (work, cleanup):
        scenario = Scenario(SecureCluster(cleanup, work / "cluster", NODES, "num_tokens=2",
                                          "read_request_timeout=60s", "write_request_timeout=60s",
                                          "hinted_handoff_enabled=false", "auto_repair_enabled=false"))
        for node in NODES:
            scenario.run_without(node)
        yield scenario


@pytest.mark.parametrize("where", ["k IN ()", "(k = 1 OR k = 2) AND token(k) = 0"])
def test_a_serial_read_of_no_partitions_is_empty(scenario: Scenario, where: str) -> None:
    query = Query(f"SELECT count(*) FROM {scenario.equal.name} WHERE {where}", [], [(0,)])
    scenario.check_query(query, ConsistencyLevel.SERIAL, 2, False)


@pytest.mark.parametrize("level", [QUORUM, ALL])
def test_stale_vectors_do_not_displace_the_nearest_rows(scenario: Scenario, level: int) -> None:
    for limit in (1, 3):
        rows = scenario.execute(f"SELECT c FROM rf3.near ORDER BY x ANN OF [0] LIMIT {limit}", level)
        assert [c for c, in rows] == [9, 10, 11][:limit]


def test_each_replica_reports_its_sstables(scenario: Scenario) -> None:
    scenario.session.execute("CREATE TABLE rf3.flushed (k int PRIMARY KEY)")
    scenario.execute("INSERT INTO rf3.flushed (k) VALUES (1)", ALL)
    for node in NODES:
        scenario.nodes.admin(node, "flush", {})
    select = SimpleStatement("SELECT * FROM rf3.flushed WHERE k = 1", consistency_level=ALL)
    trace = scenario.session.execute(select, trace=True).get_query_trace(60)

    def merges() -> list[str]:
        events = f"SELECT activity FROM system_traces.events WHERE session_id = {trace.trace_id}"
        return [text for text, in scenario.execute(events, ALL) if text.startswith("Merged")]

    wait_until("every replica has stored its events", lambda: len(merges()) >= len(NODES))
    assert merges() == ["Merged data from memtables and 1 sstables"] * len(NODES)
    for node in NODES:
        histograms = scenario.nodes.admin(node, "tables/histograms?keyspace=rf3&table=flushed")
        assert histograms["sstables_per_read"]["max"] == 1
    local = SimpleStatement("SELECT * FROM rf3.flushed", consistency_level=ONE)
    trace = scenario.session.execute(local, trace=True).get_query_trace(60)
    wait_until("the local scan is traced", merges)
    assert "Merged data from memtables and 1 sstables" in merges()


@pytest.mark.parametrize("count", [500, pytest.param(20_000, marks=pytest.mark.extended)])
def test_queries_agree_with_the_model(scenario: Scenario, count: int) -> None:
    targets = [(scenario.two, ALL), (scenario.three, QUORUM), (scenario.equal, ONE), (scenario.wide, QUORUM),
               (scenario.equal, ConsistencyLevel.SERIAL)]
    for done in range(500, count + 1, 500):
        scenario.check(scenario.random.choices(targets, [40, 40, 12, 4, 4], k=500))
        say(f"{done} queries agree")
    assert scenario.replicas_differ()
