"""The table of features.py: each dimension that can grow, with the features whose cost may depend on it."""

import json
from collections.abc import Callable

import dynamodb_dimensions
from feature import Dimension, Feature, Work, console, cql, embedded, get, post, reports, tool
from metered_node import Node, wire

SAME, TENFOLD = Work.SAME, Work.TENFOLD
ONE_TABLE = "WHERE keyspace_name = 'k' AND table_name = 't1'"


def nothing(*_: object) -> None:
    pass


def sized(interface: str, name: str, statement: Callable[[range], str]) -> Feature:
    """A statement that grows with the dimension. It has one page, since each page sends it again."""
    def run(node: Node) -> object:
        text = statement(range(node.size))
        return node.embedded(text) if interface == "embedded" else getattr(node, interface)(text, 5000)

    return Feature(interface, name, TENFOLD, run)


def listed(form: str, numbers: range, separator: str = ", ") -> str:
    return separator.join(form.replace("#", str(i)) for i in numbers)


def snapshot(node: Node, **scope: object) -> None:
    node.post("snapshots", tag="once", **scope)
    node.http("DELETE", "/v1/snapshots?tag=once")


def back_up(node: Node) -> None:
    name = node.fresh()
    node.post("backups", name=name)
    node.http("DELETE", f"/v1/backups?name={name}")


def restore(node: Node) -> None:
    name = node.fresh()
    node.cql(f"RESTORE TABLE k.{name} FROM TABLE k.plain")
    status = f"SELECT status FROM system_views.restores WHERE keyspace_name = 'k' AND table_name = '{name}'"
    node.until(lambda: node.console(status)["rows"] == [["completed"]])
    node.cql(f"DROP TABLE k.{name}")


def complete(text: str, work: Work) -> Feature:
    return Feature("console", f"complete {text}", work,
                   lambda node: len(node.http("POST", "/console/complete", {"text": text})))


def add_tables(node: Node, added: range) -> None:
    for i in added:
        node.cql(f"CREATE TABLE k.t{i} (p int PRIMARY KEY, v int, w text)")
    node.load(f"INSERT INTO k.t{i} (p, v) VALUES (1, 1)" for i in added)
    node.post("flush")


SCHEMA_CHANGES = [
    cql(SAME, "CREATE TABLE k.{x} (p int PRIMARY KEY)", "DROP TABLE k.{x}"),
    cql(SAME, "CREATE KEYSPACE {x}", "DROP KEYSPACE {x}"),
    cql(SAME, "CREATE TYPE k.{x} (a int)", "ALTER TYPE k.{x} ADD b int", "DROP TYPE k.{x}"),
    cql(SAME, "ALTER TABLE k.t1 WITH comment = '{x}'"),
    cql(SAME, "CREATE INDEX {x} ON k.t1 (v)", "DROP INDEX k.{x}"),
]
ONE_TABLE_READS = [
    *(cql(SAME, f"SELECT * FROM {table} {ONE_TABLE}")
      for table in ("system_schema.tables", "system_schema.columns", "system_schema.indexes",
                    "system.size_estimates", "system_views.local_read_latency")),
    cql(SAME, "DESCRIBE TABLE k.t1"),
    cql(SAME, "SELECT * FROM k.t1 WHERE p = 1"),
    cql(SAME, "EXPLAIN SELECT * FROM k.t1 WHERE p = 1"),
    cql(SAME, "UPDATE k.t1 SET v = 1 WHERE p = 1 IF EXISTS"),
    embedded(SAME, "SELECT * FROM k.t1 WHERE p = 1"),
    console(SAME, "SELECT * FROM k.t1"),
    complete("SELECT * FROM k.t1 WHERE ", SAME),
    get(SAME, "tables?keyspace=k&tables=t1"),
    get(SAME, "tables/histograms?keyspace=k&table=t1"),
    get(SAME, "endpoints?keyspace=k&table=t1&key=1"),
    get(SAME, "repair?keyspace=k&tables=t1"),
    get(SAME, "partitions/largest?keyspace=k&tables=t1"),
    *(post(SAME, path, keyspace="k", tables=["t1"]) for path in ("flush", "compact", "cleanup", "repair")),
]
ALL_TABLES = [
    cql(TENFOLD, "DESCRIBE SCHEMA"),
    cql(TENFOLD, "DESCRIBE TABLES"),
    embedded(TENFOLD, "SELECT * FROM system_schema.columns"),
    console(TENFOLD, "SELECT * FROM system_schema.tables"),
    *(post(TENFOLD, path) for path in ("flush", "cleanup", "repair", "sstables/verify")),
]

TABLES = Dimension("tables", 50, nothing, add_tables, [
    *ONE_TABLE_READS, *ALL_TABLES, *SCHEMA_CHANGES,
    cql(SAME, "TRUNCATE k.t2"),
    complete("SELECT * FROM k.t", TENFOLD),
    Feature("admin", "snapshot of one table", SAME, lambda node: snapshot(node, tables=["k.t1"])),
    Feature("admin", "snapshot of all tables", TENFOLD, snapshot),
    Feature("admin", "backup", TENFOLD, back_up),
    tool(SAME, "shell", "-e", "SELECT * FROM k.t1"),
    tool(TENFOLD, "shell", "-e", "DESCRIBE SCHEMA"),
    tool(SAME, "sql", "-e", "SELECT count(*) FROM k.t1"),
    tool(SAME, "bulk", "export", "--table", "k.t1", "--output", "{x}.csv"),
    tool(SAME, "node", "status"),
    tool(TENFOLD, "node", "tablestats"),
], reports)


def add_keyspaces(node: Node, added: range) -> None:
    for i in added:
        node.run(f"CREATE KEYSPACE s{i}", f"CREATE TABLE s{i}.t (p int PRIMARY KEY)")


KEYSPACES = Dimension(
    "keyspaces", 20, lambda node: add_tables(node, range(1, 2)), add_keyspaces,
    [*ONE_TABLE_READS, *ALL_TABLES, *SCHEMA_CHANGES, cql(TENFOLD, "DESCRIBE KEYSPACES"),
     cql(SAME, "DESCRIBE KEYSPACE s1"), get(SAME, "status?keyspace=k"), get(SAME, "ring?keyspace=k"),
     get(TENFOLD, "cluster")])


def add_columns(node: Node, added: range) -> None:
    node.cql(f"ALTER TABLE k.t ADD ({listed('c# int', added)})")
    columns = range(added.stop)
    node.load(f"INSERT INTO k.t (p, {listed('c#', columns)}) VALUES ({p}, {listed('#', columns)})"
              for p in range(50))


def begin_columns(node: Node) -> None:
    node.cql("CREATE TABLE k.t (p int PRIMARY KEY)")


COLUMNS = Dimension("columns", 30, begin_columns, add_columns, [
    sized("cql", "INSERT", lambda n: f"INSERT INTO k.t (p, {listed('c#', n)}) VALUES (1, {listed('#', n)})"),
    sized("cql", "INSERT JSON", lambda n: f"""INSERT INTO k.t JSON '{{"p": 1, {listed('"c#": #', n)}}}'"""),
    sized("cql", "UPDATE IF",
          lambda n: f"UPDATE k.t SET c1 = 1 WHERE p = 1 IF {listed('c# = #', n, ' AND ')}"),
    sized("cql", "SELECT by name", lambda n: f"SELECT {listed('c#', n)} FROM k.t WHERE p = 1"),
    cql(SAME, "UPDATE k.t SET c1 = 1 WHERE p = 1"),
    cql(TENFOLD, "SELECT * FROM k.t"),
    cql(TENFOLD, "SELECT JSON * FROM k.t"),
    cql(TENFOLD, "DESCRIBE TABLE k.t"),
    cql(TENFOLD, "CREATE TABLE k.{x} LIKE k.t", "DROP TABLE k.{x}"),
    cql(TENFOLD, "SELECT * FROM system_schema.columns WHERE keyspace_name = 'k'"),
    embedded(TENFOLD, "SELECT * FROM k.t"),
    console(TENFOLD, "SELECT * FROM k.t"),
    tool(TENFOLD, "shell", "-e", "SELECT * FROM k.t"),
    tool(TENFOLD, "bulk", "export", "--table", "k.t", "--output", "{x}.csv"),
])


def begin_roles(node: Node) -> None:
    node.run("CREATE TABLE k.t (p text PRIMARY KEY, v int)", "CREATE ROLE readers",
             "CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'another secret'",
             "GRANT SELECT ON k.t TO app WHERE PARTITION KEY LIKE 'a%'", "CREATE SERVICE LEVEL slow")
    node.memory["app"] = node.connect(("app", "another secret"))


def add_roles(node: Node, added: range) -> None:
    for i in added:
        node.run(f"CREATE ROLE r{i} WITH LOGIN = true", f"GRANT SELECT ON k.t TO r{i}",
                 f"GRANT readers TO r{i}", f"CREATE ACCESS KEY FOR r{i}")


AS_TENANT = Feature("cql", "SELECT with a key-limited grant", SAME,
                    lambda node: node.cql("SELECT * FROM k.t WHERE p = 'a'", connection=node.memory["app"]))

ROLES = Dimension("roles", 50, begin_roles, add_roles, [
    AS_TENANT,
    cql(SAME, "CREATE ROLE {x}", "DROP ROLE {x}"),
    cql(SAME, "GRANT MODIFY ON k.t TO r1", "REVOKE MODIFY ON k.t FROM r1"),
    cql(SAME, "GRANT r2 TO r1", "REVOKE r2 FROM r1"),
    cql(SAME, "ATTACH SERVICE LEVEL slow TO r1", "DETACH SERVICE LEVEL FROM r1"),
    cql(SAME, "CREATE TABLE k.{x} (p int PRIMARY KEY)", "DROP TABLE k.{x}"),
    *(cql(SAME, f"LIST {what} OF r1") for what in ("ROLES", "ALL PERMISSIONS", "ACCESS KEYS")),
    *(cql(TENFOLD, f"LIST {what}") for what in ("ROLES", "USERS", "ALL PERMISSIONS", "ACCESS KEYS")),
    *(cql(SAME, f"SELECT * FROM system_auth.{table} WHERE role = 'r1'")
      for table in ("roles", "role_permissions")),
    *(cql(TENFOLD, f"SELECT * FROM system_auth.{table}")
      for table in ("roles", "role_permissions", "role_members", "resource_role_permissons_index")),
    Feature("dynamodb", "a signed request", SAME, lambda node: node.dynamo("ListTables")),
    get(SAME, "info"),
], is_secure=True)

GRANTS = Dimension(
    "key-limited grants", 10, begin_roles,
    lambda node, added: [node.cql(f"GRANT SELECT ON k.t TO app WHERE PARTITION KEY = 'k{i}'") for i in added],
    [AS_TENANT, cql(TENFOLD, "LIST ALL PERMISSIONS OF app"),
     cql(TENFOLD, "GRANT SELECT ON k.t TO app WHERE PARTITION KEY = 'z'",
         "REVOKE SELECT ON k.t FROM app WHERE PARTITION KEY = 'z'")], is_secure=True)


def add_clients(node: Node, added: range) -> None:
    """Each has prepared and executed a statement of its own."""
    for i in added:
        connection, text = node.connect(), f"SELECT v AS v{i} FROM k.t1 WHERE p = 1"
        assert connection.request(wire.PREPARE, wire.sized(text.encode())).error is None
        connection.execute(text)


CLIENTS = Dimension("clients", 50, lambda node: add_tables(node, range(1, 2)), add_clients, [
    cql(SAME, "SELECT * FROM k.t1 WHERE p = 1"),
    cql(SAME, "LIST REQUESTS"),
    cql(TENFOLD, "LIST CONNECTIONS"),
    cql(SAME, "SELECT * FROM system_views.clients WHERE address = '127.0.0.1' AND port = 1"),
    cql(SAME, "CREATE TABLE k.{x} (p int PRIMARY KEY)", "DROP TABLE k.{x}"),
    Feature("cql", "connect", SAME, lambda node: node.connect().close()),
    tool(TENFOLD, "node", "clientstats", "--all"),
], reports)


def begin_files(node: Node) -> None:
    add_tables(node, range(1, 2))
    node.run("CREATE TABLE k.many (p int PRIMARY KEY, v int) WITH compaction ="
             " {'class': 'SizeTieredCompactionStrategy', 'enabled': false}",
             "CREATE INDEX ON k.many (v) USING 'sai'")


def add_files(node: Node, added: range) -> None:
    for i in added:
        node.cql(f"INSERT INTO k.many (p, v) VALUES ({i}, {i})")
        node.post("flush", keyspace="k", tables=["many"])


FILES = Dimension("SSTables", 20, begin_files, add_files, [
    *ONE_TABLE_READS,
    cql(SAME, "SELECT * FROM k.many WHERE p = 1"),
    cql(TENFOLD, "SELECT * FROM k.many"),
    post(TENFOLD, "sstables/verify"),
    Feature("admin", "snapshot", TENFOLD, snapshot),
    Feature("admin", "backup", TENFOLD, back_up),
], reports)

SNAPSHOTS = Dimension(
    "snapshots", 20, lambda node: add_tables(node, range(1, 3)),
    lambda node, added: [node.post("snapshots", tag=f"s{i}", tables=["k.t2"]) for i in added],
    [get(TENFOLD, "snapshots"), cql(TENFOLD, "SELECT * FROM system_views.snapshots"),
     cql(SAME, "SELECT * FROM system_views.snapshots WHERE name = 's1'"),
     get(SAME, "tables?keyspace=k&tables=t1"),
     Feature("admin", "snapshot of another table", SAME, lambda node: snapshot(node, tables=["k.t1"]))])

ROW_COLUMNS = "(p int, c int, v int, w text, PRIMARY KEY (p, c))"


def begin_rows(node: Node) -> None:
    node.run(*(f"CREATE TABLE k.{name} {ROW_COLUMNS}" for name in ("plain", "copy")),
             f"CREATE TABLE k.fed {ROW_COLUMNS} WITH cdc = {{'enabled': true}}",
             "CREATE INDEX ON k.fed (v) USING 'sai'",
             "CREATE TABLE k.accounts (p int PRIMARY KEY, v int) WITH transactional_mode = 'full'")


def copy(node: Node) -> None:
    table = f"k.{node.fresh()}"
    node.cql(f"CREATE TABLE {table} {ROW_COLUMNS}")
    node.tool("bulk", "copy", "--from", "k.plain", "--to", table)


def add_rows(node: Node, added: range) -> None:
    """A tenth of the rows are in partition 0, and each other row has its own."""
    def row(i: int) -> tuple[int, int, int, str]:
        return i if i % 10 else 0, i, i, f"text {i * 2654435761 % 2 ** 32:x} of a row"

    for table in ("plain", "fed"):
        node.load(f"INSERT INTO k.{table} (p, c, v, w) VALUES {row(i)}" for i in added)
    node.post("compact", keyspace="k", tables=["plain", "fed"])
    records = [dict(zip("pcvw", row(i))) for i in range(added.stop)]
    (node.work / "rows.json").write_text("".join(json.dumps(each) + "\n" for each in records))
    (node.work / "rows.csv").write_text(
        "p,c,v,w\n" + "".join(",".join(map(str, each.values())) + "\n" for each in records))
    node.memory["backup"] = node.fresh()
    node.post("backups", name=node.memory["backup"])


ROWS = Dimension("rows", 4_000, begin_rows, add_rows, [
    *(cql(SAME, f"SELECT * FROM k.{what}") for what in (
        "plain WHERE p = 1", "plain LIMIT 50", "plain WHERE p = 0 ORDER BY c DESC LIMIT 50",
        "fed WHERE v = 1")),
    cql(SAME, "SELECT * FROM CHANGES OF k.fed LIMIT 50"),
    cql(SAME, "UPDATE k.plain SET v = 0 WHERE p = 0 AND c = 0 IF EXISTS"),
    cql(SAME, "BEGIN TRANSACTION UPDATE k.accounts SET v = 1 WHERE p = 1;"
              " UPDATE k.accounts SET v = 1 WHERE p = 2; COMMIT TRANSACTION"),
    *(cql(TENFOLD, f"SELECT {what}") for what in (
        "* FROM k.plain", "* FROM k.plain WHERE p = 0 ORDER BY c DESC", "count(*) FROM k.plain",
        "DISTINCT p FROM k.plain", "* FROM k.plain WHERE v < 9 ALLOW FILTERING", "* FROM k.fed WHERE v > 9",
        "* FROM k.plain WHERE p = 0 ORDER BY w LIMIT 10", "* FROM CHANGES OF k.fed")),
    embedded(TENFOLD, "SELECT * FROM k.plain"),
    console(TENFOLD, "SELECT * FROM k.plain"),
    *(post(TENFOLD, path, keyspace="k", tables=["plain"])
      for path in ("compact", "garbagecollect", "sstables/verify", "repair")),
    post(TENFOLD, "indexes/rebuild", keyspace="k", table="fed", indexes=["fed_v_idx"]),
    get(SAME, "tables?keyspace=k&tables=plain"),
    Feature("admin", "snapshot", SAME, lambda node: snapshot(node, tables=["k.plain"])),
    Feature("admin", "backup", TENFOLD, back_up),
    Feature("admin", "verify a backup", TENFOLD,
            lambda node: node.post("backups/verify", name=node.memory["backup"])),
    Feature("cql", "RESTORE TABLE", TENFOLD, restore),
    Feature("backup", "rehearse", TENFOLD,
            lambda node: node.tool("backup", "rehearse", "--name", node.memory["backup"])),
    tool(TENFOLD, "shell", "-e", "SELECT * FROM k.plain"),
    tool(TENFOLD, "shell", "-e", "COPY k.plain TO '{x}.csv'"),
    tool(TENFOLD, "shell", "-e", "COPY k.copy (p, c, v, w) FROM 'rows.csv' WITH HEADER = true"),
    tool(TENFOLD, "bulk", "export", "--table", "k.plain", "--output", "{x}.parquet"),
    tool(TENFOLD, "bulk", "import", "--table", "k.copy", "--input", "rows.json"),
    tool(TENFOLD, "bulk", "import", "--create", "--table", "k.{x}", "--input", "rows.csv"),
    Feature("bulk", "copy", TENFOLD, copy),
    tool(TENFOLD, "sql", "-e", "SELECT v % 7, count(*) FROM k.plain GROUP BY 1"),
    tool(SAME, "sql", "-e", "SELECT * FROM k.plain WHERE p = 1"),
    tool(TENFOLD, "changes", "k.fed", "--until", "now"),
    Feature("trigger", "all changes", TENFOLD, lambda node: node.trigger("k.fed")),
], has_archive=True)


def begin_requests(node: Node) -> None:
    node.run("CREATE TABLE k.t (p int, c int, v text, l list<int>, m map<int, int>, PRIMARY KEY (p, c))",
             "CREATE TABLE k.a (p int PRIMARY KEY, v int) WITH transactional_mode = 'full'")


def write_script(node: Node, added: range) -> None:
    script = listed("INSERT INTO k.t (p, c) VALUES (#, 0);", range(added.stop), "\n")
    (node.work / "script.cql").write_text(script)


INSERTS = "INSERT INTO k.t (p, c) VALUES (1, #)"

REQUESTS = Dimension("request size", 500, begin_requests, write_script, [
    *(sized(interface, "IN of rows", lambda n: f"SELECT * FROM k.t WHERE p = 1 AND c IN ({listed('#', n)})")
      for interface in ("cql", "embedded", "console")),
    sized("cql", "IN of partitions", lambda n: f"SELECT p FROM k.t WHERE p IN ({listed('-#', n[1:])})"),
    sized("cql", "IN of system rows", lambda n: "SELECT * FROM system_schema.tables WHERE keyspace_name IN"
                                                f" ({listed(chr(39) + 'k#' + chr(39), n)})"),
    sized("cql", "OR", lambda n: f"SELECT * FROM k.t WHERE p = 2 AND ({listed('c = #', n[::25], ' OR ')})"),
    sized("cql", "BATCH", lambda n: f"BEGIN BATCH {listed(INSERTS, n, '; ')}; APPLY BATCH"),
    sized("cql", "conditional BATCH",
          lambda n: f"BEGIN BATCH {listed(INSERTS + ' IF NOT EXISTS', n, '; ')}; APPLY BATCH"),
    sized("cql", "transaction", lambda n: "BEGIN TRANSACTION "
          + listed("UPDATE k.a SET v = 1 WHERE p = #;", n[::50], " ") + " COMMIT TRANSACTION"),
    sized("cql", "list", lambda n: f"UPDATE k.t SET l = [{listed('#', n)}] WHERE p = 3 AND c = 0"),
    sized("cql", "map", lambda n: f"UPDATE k.t SET m = m + {{{listed('#: #', n)}}} WHERE p = 4 AND c = 0"),
    sized("cql", "text", lambda n: f"UPDATE k.t SET v = '{'text ' * 100 * len(n)}' WHERE p = 5 AND c = 0"),
    Feature("console", "split", TENFOLD, lambda node: node.http(
        "POST", "/console/split", {"text": (node.work / "script.cql").read_text()})),
    tool(TENFOLD, "shell", "-f", "script.cql"),
])

DIMENSIONS = [TABLES, KEYSPACES, COLUMNS, ROLES, GRANTS, CLIENTS, FILES, SNAPSHOTS, ROWS, REQUESTS,
              *dynamodb_dimensions.DIMENSIONS]
