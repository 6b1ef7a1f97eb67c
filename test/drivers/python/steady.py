"""A steady load through the Python driver; test/cluster/steady_clients.py describes what it prints."""

import itertools
import os
import sys
import time

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster

login = PlainTextAuthProvider(os.environ["HELENUS_USERNAME"], os.environ["HELENUS_PASSWORD"])
cluster = Cluster([sys.argv[1]], auth_provider=login, connect_timeout=30, control_connection_timeout=30)
session = cluster.connect("ks")
statements = [session.prepare(cql) for cql in os.environ["STATEMENTS"].split("|")]
for key in itertools.count():
    for number, statement in enumerate(statements):
        statement.consistency_level = ConsistencyLevel.QUORUM
        try:
            coordinator = session.execute(statement, [key]).response_future.coordinator_host
            print("ok", number, key, coordinator.address, flush=True)
        except Exception as error:  # the driver's errors have no common base class
            print("failed", number, key, repr(error), flush=True)
    time.sleep(0.05)
