#!/usr/bin/python3
"""Restores a backup and an archive that an earlier release wrote into nodes of this checkout.

Three encrypted nodes of that release write plain, counter, transactional and sibling tables at RF 2, with an
index, a view and a feed. They take a backup, write more, and stop. Two new nodes restore the archive,
and then the backup, with the commands of the manual. Needs python3-cassandra.

    test/cluster/old_backups.py [--release 0.3|1.0|1.1] [ADDRESS_PREFIX]      (default: 0.3 and 127.0.33.)
"""

import argparse
from typing import Any

from harness import SecureCluster, release_checkout, run, say, wait_until, workspace

from cassandra import ConsistencyLevel

ROWS = 30
TABLES = ("items", "hits", "accounts", "carts")
SCHEMA = [
    "KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    "TYPE shop.size (width int, height int)",
    "TABLE shop.items (id int PRIMARY KEY, v int, size frozen<size>) WITH cdc = {'enabled': true}",
    "TABLE shop.hits (id int PRIMARY KEY, v counter)",
    "TABLE shop.accounts (id int PRIMARY KEY, v int) WITH transactional_mode = 'full'",
    "TABLE shop.carts (id int PRIMARY KEY, v int) WITH conflict_resolution = 'siblings'",
    "INDEX ON shop.items (v)",
    "MATERIALIZED VIEW shop.by_v AS SELECT id, v FROM shop.items WHERE v IS NOT NULL AND id IS NOT NULL"
    " PRIMARY KEY (v, id)",
    "ROLE reader",
]
Rows = list[tuple[int, int]]


def connect(cluster: SecureCluster) -> Any:
    session = cluster.connect()
    session.default_consistency_level = ConsistencyLevel.QUORUM
    session.default_fetch_size = 7
    return session


def write(session: Any, value: int) -> None:
    for key in range(ROWS):
        session.execute(f"INSERT INTO shop.items (id, v, size) VALUES ({key}, {value}, {{width: {key}}})")
        session.execute(f"UPDATE shop.hits SET v = v + {value} WHERE id = {key}")
        session.execute(f"INSERT INTO shop.carts (id, v) VALUES ({key}, {value})")
        session.execute(f"BEGIN TRANSACTION INSERT INTO shop.accounts (id, v) VALUES ({key}, {value});"
                        f" INSERT INTO shop.accounts (id, v) VALUES ({-1 - key}, {-value});"
                        " COMMIT TRANSACTION")
    session.execute(f"DELETE FROM shop.items WHERE id = {value}")


def rows(session: Any, source: str) -> Rows:
    return sorted((row.id, row.v) for row in session.execute(f"SELECT id, v FROM shop.{source}"))


def contents(session: Any) -> dict[str, Rows]:
    found = {table: rows(session, table) for table in TABLES}
    assert all(found.values()), found
    return found


def check(session: Any, expected: dict[str, Rows], value: int) -> None:
    found = contents(session)
    assert found == expected, (found, expected)
    assert rows(session, f"items WHERE v = {value}") == expected["items"]
    session.execute("UPDATE shop.hits SET v = v + 100 WHERE id = 0")
    assert rows(session, "hits WHERE id = 0") == [(0, expected["hits"][0][1] + 100)]


def check_view_and_role(session: Any, expected: dict[str, Rows]) -> None:
    wait_until("the view is built", lambda: rows(session, "by_v") == expected["items"])
    assert "reader" in [row.role for row in session.execute("LIST ROLES")]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--release", choices=("0.3", "1.0", "1.1"), default="0.3")
    parser.add_argument("prefix", nargs="?", default="127.0.33.")
    arguments = parser.parse_args()
    version, prefix = arguments.release, arguments.prefix
    archives_definitions = version != "0.3"  # keyspaces, views and roles
    release = release_checkout(version)
    with workspace() as (work, cleanup):
        location, key = f"file://{work}/store", work / "key"
        run(release / "tools/bin/helenus", "encryption", "keygen", key)
        settings = [f"backup_location={location}", "transparent_data_encryption_options.enabled=true",
                    f"transparent_data_encryption_options.key_file={key}", "write_request_timeout=30s",
                    "counter_write_request_timeout=30s", "read_request_timeout=30s",
                    "cas_contention_timeout=30s"]
        old = SecureCluster(cleanup, work / "old", [f"{prefix}{n}" for n in (1, 2, 3)], *settings,
                            checkout=release)
        session = connect(old)
        for definition in SCHEMA:
            session.execute("CREATE " + definition)
        write(session, 1)
        at_backup = contents(session)
        old.helenus("backup", "create", "--host", old.nodes[0], "--name", "old")
        write(session, 2)
        at_end = contents(session)
        session.execute("SELECT * FROM system_views.restorable_windows")  # makes the nodes upload their logs
        session.cluster.shutdown()
        old.stop()
        say(f"release {version} has written a backup and an archive")

        # The archive first, while the location has no other cluster's.
        new = SecureCluster(cleanup, work / "new", [f"{prefix}{n}" for n in (11, 12)], *settings)
        session = connect(new)
        restore = ["backup", "restore", "--host", new.nodes[0], "--ssl", "--from", location]
        if not archives_definitions:
            session.execute("CREATE " + SCHEMA[0])
        new.helenus(*restore, "--at", "latest")
        check(session, at_end, 2)
        if archives_definitions:
            check_view_and_role(session, at_end)
            session.execute("DROP ROLE reader")
        say("the archive is restored")

        session.execute("DROP KEYSPACE shop")
        new.helenus(*restore, "--name", "old", "--key-file", key, "--roles")
        check(session, at_backup, 1)
        check_view_and_role(session, at_backup)
        say("the backup is restored")


if __name__ == "__main__":
    main()
