"""The checks of migrate.sh: migrate.py HELENUS SOURCE_HOST TARGET_HOST WORK_DIR ROWS_PER_TABLE

Both clusters are also compared through the Python driver, independently of `helenus migrate --verify`."""

import configparser
import ipaddress
import json
import logging
import os
import random
import ssl
import subprocess
import sys
import time
import uuid
import warnings
from pathlib import Path
from typing import Any

with warnings.catch_warnings(action="ignore"):
    from cassandra import ConsistencyLevel
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster
    from cassandra.concurrent import execute_concurrent

warnings.filterwarnings("ignore")
logging.getLogger("cassandra").setLevel(logging.CRITICAL)

TTL_TOLERANCE = 120

# Cells with a write time and a TTL. The driver cannot decode the lists of TTLs of whole collections.
TIMED = {
    "types": "bigint_ blob_ text_ decimal_ tuple_ frozen_ address_ vector_",
    '"Orders"': "owner labels['y'] labels['l1'] note tags[0] tags[1] tags[2] prices['q'] prices['0']"
    " prices['2'] ship.street ship.\"Zip\"",
    "hits": "",
    "follows": "",
    "sessions": "name visits",
    "cards": "number",
    "legacy": "a b",
    "legacy_wide": "v",
    "legacy_keys": "",
}

ORDER = "shop = 'a' AND day = 1 AND \"Id\" = 1 AND line = 1.0"
PLANTED = {
    "DELETE FROM shop.types WHERE k = 7": "k = 7: missing on the target",
    "INSERT INTO shop.follows (a, b) VALUES (-9, 9)": "a = -9 AND b = 9: only on the target",
    "UPDATE shop.types SET vector_ = [1, 2, 4] WHERE k = -1": "k = -1: vector_: source has",
    "DELETE blob_ FROM shop.types WHERE k = -2": "k = -2: blob_: source has 0x, target has null",
    "UPDATE shop.legacy USING TIMESTAMP 1001 SET a = 2 WHERE k = -1": "WRITETIME(a): source has 1000",
    "UPDATE shop.cards USING TIMESTAMP 1000 AND TTL 90000 SET number = '4111111111111111' WHERE id = -1":
        "TTL(number): source has null",
    "UPDATE shop.\"Orders\" SET owner = 'eve' WHERE shop = 'only static' AND day = 1":
        "(static columns): owner: source has 'bob', target has 'eve'",
    f"UPDATE shop.\"Orders\" SET prices['r'] = 3 WHERE {ORDER}": "target has {'r': 3}",
    "UPDATE shop.hits SET views = views + 1 WHERE page = -1 AND hour = 1": "source has 7, target has 8",
    "REVOKE SELECT ON KEYSPACE shop FROM readers": "missing on the target: GRANT SELECT ON KEYSPACE shop",
}

helenus, source_host, target_host, work = sys.argv[1], sys.argv[2], sys.argv[3], Path(sys.argv[4])
cqlshrc = work / "target" / "security" / "cqlshrc"
checkpoint = work / "helenus-migrate.checkpoint"
environment = {**os.environ, "HOME": str(work)}


def connect(host: str, username: str, password: str) -> Any:
    context = None
    if host == target_host:
        context = ssl.create_default_context(cafile=cqlshrc.parent / target_settings["ssl"]["certfile"])
        context.check_hostname = False
    cluster = Cluster(
        [host],
        auth_provider=PlainTextAuthProvider(username, password),
        ssl_context=context,
        protocol_version=4,
        connect_timeout=60,
        control_connection_timeout=60,
        schema_metadata_enabled=False,
    )
    session = cluster.connect()
    session.default_timeout = 60
    session.default_consistency_level = ConsistencyLevel.ALL
    return session


def command(*options: str, back: bool = False) -> list[str]:
    old, new = ("--to", "--from") if back else ("--from", "--to")
    return [
        *(helenus, "migrate", old, source_host, new, target_host, f"{new}-cqlshrc", str(cqlshrc)),
        *(f"{old}-username", "cassandra", f"{old}-password", os.environ["SOURCE_PASSWORD"]),
        *options,
    ]


def run(code: int, arguments: list[str]) -> str:
    done = subprocess.run(arguments, capture_output=True, text=True, cwd=work, env=environment)
    print(done.stdout + done.stderr, flush=True)
    if done.returncode != code:
        sys.exit(f"helenus {arguments[1]} exited with {done.returncode}, expected {code}")
    return done.stdout


def expect(text: str, output: str) -> None:
    if text not in output:
        sys.exit(f'"{text}" is missing from the output above')


def random_row(rng: random.Random, k: int) -> dict[str, Any]:
    row = {
        "ascii_": f"a{k}",
        "bigint_": rng.getrandbits(63),
        "blob_": "0x" + rng.randbytes(rng.randrange(200)).hex(),
        "boolean_": k % 2 == 0,
        "date_": f"{rng.randrange(1900, 2100)}-01-31",
        "decimal_": f"{rng.randrange(-999, 999)}.{rng.randrange(100):02}",
        "double_": rng.randrange(4096) / 8,
        "duration_": f"{k}h1ns",
        "float_": rng.randrange(4096) / 8,
        "inet_": f"10.0.{k % 256}.1",
        "smallint_": k,
        "text_": "é漢" * rng.randrange(9),
        "time_": f"12:00:00.{k:09}",
        "timestamp_": 2**40 + rng.getrandbits(32),
        "timeuuid_": str(uuid.UUID(int=rng.getrandbits(128), version=1)),
        "tinyint_": k % 128,
        "uuid_": str(uuid.UUID(int=rng.getrandbits(128), version=4)),
        "varint_": -rng.getrandbits(100),
        "tuple_": [k, "t"],
        "frozen_": {"b": [k], "a": []},
        "address_": {"street": "s", "zone": {"lat": 1.0, "lon": k}},
        "vector_": [k, 0.5, 1],
    }
    return {"k": k, **{name: value for name, value in row.items() if rng.random() < 0.8}}


def fill(session: Any) -> None:
    session.execute(
        "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 2}"
    )
    for statement in Path(__file__).with_suffix(".cql").read_text().split(";\n")[:-1]:
        session.execute(statement)
    rng = random.Random(1)
    statements = []
    for k in range(int(sys.argv[5])):
        using = [f"USING TIMESTAMP {rng.randrange(10**15)} AND TTL {rng.choice([0, 0, 10**5, 10**6])}"
                 for _ in range(3)]
        order = f"WHERE shop = 's' AND day = {k % 7 and k % 90} AND \"Id\" = {k} AND line = {k % 3}.50"
        statements += [
            f"INSERT INTO shop.types JSON '{json.dumps(random_row(rng, k))}' DEFAULT UNSET {using[0]}",
            f"UPDATE shop.hits SET views = views + {k}, total = total + 1"
            f" WHERE page = {k // 2} AND hour = {k}",
            f"INSERT INTO shop.follows (a, b) VALUES ({k % 20}, {k})",
            f"INSERT INTO shop.sessions (id, name, visits) VALUES ({k}, 'n{k % 9}', {k})",
        ] + [
            f"UPDATE shop.\"Orders\" {using[i]} SET labels = labels + {{'l{k % 5}'}}, tags = tags + {{{i}}},"
            f" prices['{i}'] = {k}, steps = steps + ['{i}'], {field} {order}"
            for i, field in enumerate(["ship.street = 'x'", f'ship."Zip" = {k}', "note = 'n'"][: 1 + k % 3])
        ]
    execute_concurrent(session, [(statement, ()) for statement in statements], concurrency=16)


def close_ttls(one: Any, other: Any) -> bool:
    if isinstance(one, list):
        return len(one) == len(other) and all(map(close_ttls, one, other))
    return one == other or (one is not None and other is not None and abs(one - other) <= TTL_TOLERANCE)


def compare(source: Any, target: Any) -> None:
    total = 0
    for table, timed in TIMED.items():
        for function in ["", "writetime", "ttl"] if timed else [""]:
            selectors = ", ".join(f"{function}({column})" for column in timed.split())
            if function == "writetime" and table == '"Orders"':
                selectors += ", writetime(steps), writetime(history)"
            query = f"SELECT {selectors if function else 'JSON *'} FROM shop.{table}"
            one, other = ([list(row) for row in side.execute(query)] for side in (source, target))
            if not one or not (close_ttls(one, other) if function == "ttl" else one == other):
                sys.exit(f"{query} differs: {[pair for pair in zip(one, other) if pair[0] != pair[1]][:3]}")
            total += 0 if function else len(one)
    print(f"The driver reads the same {total} rows, write times and TTLs from both clusters\n", flush=True)


def await_view(session: Any) -> None:
    """View updates are asynchronous."""
    deadline = time.monotonic() + 120
    counts = [f"SELECT count(*) FROM shop.{table}" for table in ("sessions", "sessions_by_name")]
    while len({session.execute(count).one()[0] for count in counts}) > 1:
        if time.monotonic() > deadline:
            sys.exit("The view has not received all rows of its base table")
        time.sleep(0.1)


def check_login(host: str) -> None:
    session = connect(host, "Web App", "the shop front 27")
    session.execute('UPDATE shop."Orders" SET tags = tags + {} WHERE ' + ORDER)
    session.cluster.shutdown()


def kill_while_copying_counters() -> None:
    """The throttle makes this copy last for minutes, so the kill is never late."""
    slow = command("--include", "shop.hits", "--only", "schema,rows", "--max-rows-per-second", "2")
    with subprocess.Popen(slow, cwd=work, env=environment) as process:
        versions: set[str] = set()
        while len(versions) < 2:  # the first one can follow the very first page
            if checkpoint.exists():
                versions.add(checkpoint.read_text())
            if process.poll() is not None:
                sys.exit("The copy ended before it was killed")
            time.sleep(0.1)
        process.kill()


target_settings = configparser.ConfigParser(interpolation=None)
target_settings.read([cqlshrc, cqlshrc.with_name("credentials")])
source = connect(source_host, "cassandra", os.environ["SOURCE_PASSWORD"])
target = connect(target_host, "cassandra", target_settings["PlainTextAuthProvider"]["password"])
fill(source)

kill_while_copying_counters()
expect("resumed at", run(0, command("--page-size", "7")))
compare(source, target)
await_view(target)
check_login(target_host)
expect("0 differences, 0 errors", run(0, command("--verify", "--page-size", "7")))

for statement in PLANTED:
    target.execute(statement)
differences = run(1, command("--verify"))
for line in [*PLANTED.values(), "finished: 10 differences, 0 errors"]:
    expect(line, differences)

print("The way back", flush=True)
for statement in ["DROP KEYSPACE shop", "DROP ROLE 'Web App'", "DROP ROLE readers"]:
    source.execute(statement)
third_node = str(ipaddress.ip_address(target_host) + 2)
run(0, [helenus, "cluster", "kill", third_node, "--data", str(work / "target")])
target.default_consistency_level = ConsistencyLevel.ONE
run(0, command("--from-consistency", "ONE", back=True))
expect("0 differences, 0 errors", run(0, command("--from-consistency", "ONE", "--verify", back=True)))
compare(source, target)
await_view(source)
check_login(source_host)
print("Migration works in both directions")
