"""Transfers money between five accounts on three secure nodes, while nodes are killed and paused.

There is one bank at RF 3 with 16 clients and one at RF 2 with 4. A client repeats a transfer with its request
token until it gets a result, and sometimes once more. The test fails unless every read sees the same total,
every client makes progress whenever its bank has a quorum, and the final balances are the sum of the applied
transfers. The bank at RF 2 has `mixed_reads`, and the other a view that must end up equal to its table.
Needs python3-cassandra.
"""

import collections
import itertools
import os
import random
import threading
import time
import uuid
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any

from conftest import NODES
from harness import DEADLINE_SECONDS, SecureCluster, say, wait_until

from cassandra import ConsistencyLevel, OperationTimedOut, RequestExecutionException
from cassandra.cluster import NoHostAvailable
from cassandra.connection import ConnectionException
from cassandra.policies import ConstantReconnectionPolicy, FallthroughRetryPolicy
from cassandra.protocol import IsBootstrappingErrorMessage

ACCOUNTS = range(5)
OPENING_BALANCE = 100
PHASE_SECONDS = 2
ATTEMPT_SECONDS = 3
# A node that was paused sends clients to other nodes until it has caught up with the metadata.
RETRIED = (RequestExecutionException, OperationTimedOut, NoHostAvailable, ConnectionException,
           IsBootstrappingErrorMessage)

TRANSFER = """
    BEGIN TRANSACTION USING REQUEST TOKEN :request
      LET payer = (SELECT balance FROM {table} WHERE id = :payer);
      SELECT applied(), payer.balance;
      IF payer.balance >= :amount THEN
        UPDATE {table} SET balance = balance - :amount WHERE id = :payer;
        UPDATE {table} SET balance = balance + :amount WHERE id = :payee;
      END IF
    COMMIT TRANSACTION"""
READ_ALL = "BEGIN TRANSACTION {lets} SELECT {references}; COMMIT TRANSACTION"


class Bank:
    def __init__(self, session: Any, replicas: int, clients: int) -> None:
        self.session, self.name = session, f"RF {replicas}"
        table = f"rf{replicas}.accounts"
        self.transfer = session.prepare(TRANSFER.format(table=table))
        self.read_all = session.prepare(READ_ALL.format(
            lets=" ".join(f"LET a{i} = (SELECT * FROM {table} WHERE id = {i});" for i in ACCOUNTS),
            references=", ".join(f"a{i}.balance AS b{i}" for i in ACCOUNTS)))
        self.read_in = session.prepare(f"SELECT balance FROM {table} WHERE id IN ?")
        self.read_in.consistency_level = ConsistencyLevel.SERIAL if replicas == 2 else ConsistencyLevel.ONE
        self.hosts = session.cluster.metadata.all_hosts()
        self.lock = threading.Lock()
        self.expected = [OPENING_BALANCE for _ in ACCOUNTS]
        self.events: collections.Counter[str] = collections.Counter()
        self.tasks: list[Callable[[], None]] = [self.transfer_once] * clients + [self.audit_once]
        self.completed = [0 for _ in self.tasks]
        for account in ACCOUNTS:
            # An attempt that has timed out may still be applied, and must not undo a transfer then.
            self.execute(f"INSERT INTO {table} (id, balance) VALUES (%s, %s) IF NOT EXISTS",
                         [account, OPENING_BALANCE])

    def count(self, event: str) -> None:
        with self.lock:
            self.events[event] += 1

    def execute(self, statement: Any, values: Any = ()) -> list[Any]:
        """Tries one node after the other until there is a result."""
        deadline = time.monotonic() + DEADLINE_SECONDS
        for attempt in itertools.count(random.randrange(len(self.hosts))):
            host = self.hosts[attempt % len(self.hosts)]
            try:
                return list(self.session.execute(statement, values, timeout=ATTEMPT_SECONDS, host=host))
            except RETRIED as error:
                if time.monotonic() > deadline or self.session.is_shutdown:
                    raise
                self.count(type(error).__name__)
                time.sleep(0.05)
        raise AssertionError

    def transfer_once(self) -> None:
        payer, payee = random.choices(ACCOUNTS, k=2)
        amount = random.randint(1, OPENING_BALANCE // 2)
        values = {"request": str(uuid.uuid4()), "payer": payer, "payee": payee, "amount": amount}
        [(applied, balance)] = self.execute(self.transfer, values)
        assert balance >= 0 and applied == (balance >= amount), (self.name, values, applied, balance)
        if random.random() < 0.1:
            repeated = self.execute(self.transfer, values)
            assert repeated == [(applied, balance)], (self.name, values, applied, balance, repeated)
            self.count("repeated")
        self.count("applied" if applied else "declined")
        with self.lock:
            self.expected[payer] -= amount * applied
            self.expected[payee] += amount * applied

    def balances(self) -> list[int]:
        return list(self.execute(self.read_all)[0])

    def audit_once(self) -> None:
        selected = [row.balance for row in self.execute(self.read_in, [list(ACCOUNTS)])]
        for balances in selected, self.balances():
            assert sum(balances) == OPENING_BALANCE * len(ACCOUNTS), f"{self.name}: a read saw {balances}"
            self.count("reads")

    def repeat(self, task: int, stop: threading.Event) -> None:
        while not stop.is_set():
            self.tasks[task]()
            self.completed[task] += 1


def await_progress(phase: str, banks: list[Bank], running: list[Future[None]]) -> None:
    """Waits until each client and auditor has begun and completed a task in this phase."""
    before = [list(bank.completed) for bank in banks]
    deadline = time.monotonic() + DEADLINE_SECONDS
    time.sleep(PHASE_SECONDS)
    while True:
        for future in running:
            if future.done():
                future.result()
        done = [[now - then for now, then in zip(bank.completed, old)] for bank, old in zip(banks, before)]
        if min(min(each) for each in done) >= 2:
            break
        assert time.monotonic() < deadline, f"{phase}: some clients make no progress: {done}"
        time.sleep(0.1)
    say(phase + ": " + "; ".join(f"{bank.name}, {min(each[:-1])} to {max(each[:-1])} transfers per client"
                                 for bank, each in zip(banks, done)))


def create_schema(session: Any, password: str) -> None:
    session.execute("CREATE ROLE teller WITH LOGIN = true AND PASSWORD = %s", [password])
    for replicas, mode in (3, "full"), (2, "mixed_reads"):
        session.execute(f"CREATE KEYSPACE rf{replicas} WITH replication = "
                        f"{{'class': 'NetworkTopologyStrategy', 'dc1': {replicas}}}")
        session.execute(f"CREATE TABLE rf{replicas}.accounts (id int PRIMARY KEY, balance bigint) "
                        f"WITH transactional_mode = '{mode}'")
        session.execute(f"GRANT SELECT, MODIFY ON KEYSPACE rf{replicas} TO teller")
    session.execute("CREATE MATERIALIZED VIEW rf3.by_balance AS SELECT * FROM rf3.accounts "
                    "WHERE balance IS NOT NULL AND id IS NOT NULL PRIMARY KEY (balance, id)")


def test_transfers_keep_the_total(cluster: SecureCluster, cleanup: ExitStack) -> None:
    password = os.urandom(12).hex()
    superuser = cluster.connect()
    with superuser.cluster:
        create_schema(superuser, password)
    session = cluster.connect(("teller", password), default_retry_policy=FallthroughRetryPolicy(),
                              reconnection_policy=ConstantReconnectionPolicy(0.5, None))
    banks = [Bank(session, 3, clients=16), Bank(session, 2, clients=4)]
    stop = threading.Event()
    cleanup.callback(stop.set)
    threads = ThreadPoolExecutor(sum(len(bank.tasks) for bank in banks))
    running = [threads.submit(bank.repeat, i, stop) for bank in banks for i in range(len(bank.tasks))]

    await_progress("all nodes up", banks, running)
    for node, fault, remedy in (NODES[1], "kill", "restart"), (NODES[2], "pause", "resume"):
        cluster.command(fault, node)
        await_progress(f"after {fault}", banks[:1], running)  # RF 2 has no quorum
        cluster.command(remedy, node)
        await_progress(f"after {remedy}", banks, running)
    stop.set()
    for future in running:
        future.result()
    for bank in banks:
        assert bank.balances() == bank.expected, (bank.name, bank.balances(), bank.expected)
        say(f"{bank.name}: the balances match the results; {dict(bank.events)}")
    view = session.prepare("SELECT id, balance FROM rf3.by_balance")
    view.consistency_level = ConsistencyLevel.ALL
    wait_until("the view has the final balances and no others",
               lambda: sorted(banks[0].execute(view)) == list(enumerate(banks[0].expected)))
