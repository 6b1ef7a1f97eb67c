"""Writes through the Python driver with a wrong clock; client_clocks.py describes its input and output."""

import logging
import os
import ssl
import sys
import time
import warnings
from types import SimpleNamespace

with warnings.catch_warnings(action="ignore"):
    from cassandra import ConsistencyLevel, timestamps
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster

warnings.filterwarnings("ignore")
logging.getLogger("cassandra").setLevel(logging.CRITICAL)
offset_micros = 0
timestamps.time = SimpleNamespace(time=lambda: time.time() + offset_micros / 1e6)
cluster = None
for line in sys.stdin:
    if line.strip() == "connect":
        if cluster:
            cluster.shutdown()
        cluster = Cluster(
            [sys.argv[1]], ssl_context=ssl.create_default_context(cafile=os.environ["SSL_CERTFILE"]),
            auth_provider=PlainTextAuthProvider(os.environ["HELENUS_USERNAME"],
                                                os.environ["HELENUS_PASSWORD"]),
            connect_timeout=60, control_connection_timeout=60)
        session = cluster.connect(wait_for_all_pools=True)
        update = session.prepare("UPDATE ks.turns SET v = ? WHERE k = ?")
        update.consistency_level = ConsistencyLevel.QUORUM
        print("connected", flush=True)
        continue
    offset_micros, key, first, count = map(int, line.split())
    writes = [session.execute_async(update, (first + i, key), timeout=60) for i in range(count)]
    print(*(each.result().response_future.coordinator_host.address for each in writes), flush=True)
