"""The shell in a pseudo-terminal of 80 and 200 columns, and in pipes, on three nodes with TLS and roles."""

import csv
import io
import json
import os
import re
import shlex
import signal
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import pexpect
import pytest
from harness import HELENUS, SecureCluster, run, workspace
from terminal import CTRL_C, RIGHT, Terminal

NODES = ["127.0.153.1", "127.0.153.2", "127.0.153.3"]
ARGUMENTS = ["--host", NODES[0], "--ssl", "-k", "shop"]
ROWS = 2500
PROSE = "Green tea 緑茶 from the first harvest of the year, steamed and rolled, then packed in tins of 100 g"
AWKWARD = ' a,"b"\r\n\\ | \x1b[2J é😀'
SCHEMA = """
CREATE TABLE items (id int PRIMARY KEY, about text, a uuid, b uuid, c uuid);
CREATE TABLE events (z int, "A" int, n int, PRIMARY KEY ((z, "A"), n));
CREATE TYPE point (x float, label text);
CREATE TABLE typed (id int PRIMARY KEY, t text, d double, big decimal, moment timestamp, day date, clock time,
    span duration, raw blob, ip inet, ok boolean, m map<frozen<list<int>>, frozen<point>>,
    pair tuple<int, text>, v vector<float, 2>, s set<timestamp>);
INSERT INTO typed (id, d, big, moment, day, clock, span, raw, ip, ok, m, pair, v, s)
    VALUES (1, 0.30000000000000004, 12345678901234567890.120, 1700000000123, '2024-02-29',
    '01:02:03.000000004', -1mo2d3ns, 0x00ff, '::1', true, {[1, 2]: {x: 0.1234567, label: 'it''s'}},
    (1, null), [1e-30, 2], {0, 1});
INSERT INTO typed (id, t, d, moment, day, span, raw) VALUES (2, '', NaN, 999999999999999999, 1, 0s, 0x);
INSERT INTO typed (id) VALUES (3)"""


def populate(session: Any) -> None:
    session.set_keyspace("shop")
    for statement in SCHEMA.split(";"):
        session.execute(statement)
    session.execute("INSERT INTO items (id, about, a, b, c) VALUES (1, %s, uuid(), uuid(), uuid())", [PROSE])
    session.execute("UPDATE typed SET t = %s WHERE id = 1", [AWKWARD])
    for z in range(ROWS // 50):
        inserts = (f'INSERT INTO events (z, "A", n) VALUES ({z}, 0, {n});' for n in range(50))
        session.execute(f"BEGIN UNLOGGED BATCH {''.join(inserts)} APPLY BATCH")


@pytest.fixture(scope="module")
def cluster() -> Iterator[SecureCluster]:
    with workspace() as (work, cleanup):
        yield SecureCluster(cleanup, work / "cluster", NODES, "phi_convict_threshold=16",
                            "dynamic_data_masking_enabled=true", "page_size_fail_threshold=500")


@pytest.fixture(scope="module", autouse=True)
def session(cluster: SecureCluster) -> Any:
    connected = cluster.connect()
    connected.default_consistency_level = 5  # ALL
    connected.execute("CREATE KEYSPACE shop"
                      " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}")
    populate(connected)
    return connected


@pytest.fixture(scope="module", params=[80, pytest.param(200, marks=pytest.mark.extended)])
def shell(request: Any) -> Iterator[Terminal]:
    editor = """f() { printf 'Column? '; read -r name; sed -i "s/about/$name/" "$1"; [ "$name" ]; }; f"""
    with closing(Terminal(ARGUMENTS, request.param, EDITOR=editor)) as terminal:
        yield terminal


def test_long_text_wraps_in_its_column(shell: Terminal) -> None:
    screen = shell.run("SELECT id, about FROM items;")
    parts = re.findall(r"^  [1 ] \| (.*)", screen, re.M)
    assert " ".join(parts) == PROSE
    assert len(parts) == {80: 2, 200: 1}[shell.screen.columns]


def test_wide_rows_turn_vertical_and_follow_the_window(shell: Terminal) -> None:
    for _ in range(2):
        assert ("@ Row 1" in shell.run("SELECT * FROM items;")) == (shell.screen.columns == 80)
        shell.clear()
        shell.resize(280 - shell.screen.columns)
    assert "@ Row 1" not in shell.run("EXPAND OFF; SELECT * FROM items; EXPAND AUTO")


@pytest.mark.extended
def test_a_statement_from_the_command_line_fits_only_on_a_terminal() -> None:
    arguments = [*ARGUMENTS, "-e", "SELECT * FROM items"]
    with closing(Terminal(arguments, 80)) as terminal:
        assert "@ Row 1" in terminal.press("", "(1 rows)")
    assert f" | {PROSE} | " in run(HELENUS, "shell", *arguments)


def test_plans_and_traces_stay_tables(shell: Terminal) -> None:
    plan = shell.run("EXPLAIN ANALYZE SELECT id FROM items WHERE id = 1;")
    trace = shell.run("TRACING ON; SELECT id FROM items WHERE id = 1; TRACING OFF")
    assert "@ Row" not in plan + trace and "Request complete" in trace
    assert ("rows_returned=1" in plan) == (shell.screen.columns == 80)


def test_captured_results_are_not_wrapped(shell: Terminal, tmp_path: Path) -> None:
    shell.run(f"CAPTURE '{tmp_path}/out'; SELECT * FROM items; CAPTURE OFF")
    assert f" | {PROSE} | " in (tmp_path / "out").read_text()


@pytest.mark.parametrize("key", ["q", CTRL_C, " ", "\r"])
def test_one_key_answers_more(shell: Terminal, key: str) -> None:
    shell.clear()
    shell.press("SELECT * FROM events LIMIT 103;\r", "q: quit)")
    screen = shell.prompt(key)
    assert "MORE" not in screen
    assert ("(103 rows)" in screen) == key.isspace()


def test_less_gets_all_pages_and_the_keyboard(shell: Terminal) -> None:
    shell.run("PAGER ON")
    assert " z  | A | n" in shell.press("SELECT * FROM events;\r", "\n:")
    assert "ESC" not in shell.press("G", f"({ROWS} rows)\n(END)")
    shell.prompt("q")
    assert "(1 rows)" in shell.run("SELECT id FROM items;")
    shell.run("PAGER OFF")


@pytest.mark.extended
@pytest.mark.parametrize("pager, expected", [("tail -1 | tr a-z A-Z", f"({ROWS} ROWS)"),
                                             ("head -2", " | A | n\n"), ("/missing", "PAGER is now OFF")])
def test_the_pager_variable(pager: str, expected: str) -> None:
    with closing(Terminal(ARGUMENTS, 80, PAGER=pager)) as terminal:
        assert "(1 rows)" in terminal.run("SELECT id FROM items;")
        assert expected in terminal.run("SELECT * FROM events;")


def test_timing(shell: Terminal) -> None:
    shell.run("\\timing")
    assert re.search(r"\(1 rows\)\nTime: [\d.]+ m?s\n", shell.run("SELECT id FROM items;"))
    shell.run("\\timing")
    assert "Time" not in shell.run("SELECT id FROM items;")


def test_the_editor_changes_the_last_or_the_current_statement(shell: Terminal) -> None:
    shell.run("SELECT about FROM items;")
    shell.press("EDIT\r", "Column?")
    shell.press("id AS edited\r", "> SELECT id AS edited FROM items;")
    assert "\n edited\n" in shell.prompt("\r")
    shell.clear()
    shell.press("SELECT about, about\x18\x05", "Column?")
    shell.press("\r", "exited with code 1")
    shell.wait(lambda text: text.count("\n") > 2 and "> SELECT about, about" in text.split("\n")[-1])
    shell.prompt(CTRL_C)


def test_the_editor_gets_the_last_statement_but_no_password(shell: Terminal) -> None:
    shell.run("SELECT about AS login FROM items;")  # which the history omits
    shell.press("EDIT\r", "Column?")
    shell.press("id\r", "> SELECT id AS login FROM items;")
    shell.prompt(CTRL_C)
    shell.clear()
    assert "Column?" not in shell.press("ALTER ROLE a WITH PASSWORD = 'b'\x18\x05", "may contain a password")
    shell.wait(lambda text: text.endswith("'b'"))
    shell.prompt(CTRL_C)
    assert "Hint" not in shell.run("UPDATE items SET passwd = secret WHERE id = 1;")
    assert "secret" not in shell.run("HISTORY 5")


def test_sqls_show_gets_advice(shell: Terminal) -> None:
    assert "\n  DESCRIBE TABLE items;" in shell.run("SHOW INDEX FROM items;")
    assert "Hint" not in shell.run("SHOW SESSION")


@pytest.mark.extended
def test_redirected_errors_get_no_advice(tmp_path: Path) -> None:
    command = [HELENUS, "shell", *ARGUMENTS, "-e", "SELECT abuot FROM items"]
    pexpect.run(shlex.join(["sh", "-c", '"$@" 2>errors', "sh", *command]), cwd=tmp_path, timeout=120)
    [line] = (tmp_path / "errors").read_text().splitlines()
    assert "Undefined column name abuot" in line


@pytest.mark.extended
def test_the_suggested_copy_connects_like_the_shell(cluster: SecureCluster, tmp_path: Path,
                                                    monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ["HELENUS_USERNAME", "HELENUS_PASSWORD", "SSL_CERTFILE"]:
        monkeypatch.delenv(name)
    security = tmp_path / "it's $here"
    security.symlink_to(cluster.directory / "security")
    with closing(Terminal([NODES[1], "--cqlshrc", f"{security}/cqlshrc"], 400)) as terminal:
        terminal.run("CREATE TABLE shop.twin LIKE shop.items;")
        screen = terminal.run("INSERT INTO shop.twin SELECT * FROM shop.items;")
    [arguments] = re.findall(r"^  helenus (.*)", screen, re.M)
    assert f"--host {NODES[1]}:9042" in arguments and cluster.superuser[1] not in screen
    subprocess.run(["sh", "-c", f'"$0" {arguments}', HELENUS], cwd=tmp_path, check=True, timeout=120)
    session = cluster.connect()
    assert session.execute("SELECT about FROM shop.twin WHERE id = 1").one().about == PROSE
    session.execute("DROP TABLE shop.twin")


def test_the_history_suggests_the_rest(shell: Terminal) -> None:
    shell.run("SELECT id AS suggested FROM items;")
    shell.clear()
    shell.press("SELECT id AS sug", "suggested FROM items;")
    assert "\n suggested\n" in shell.prompt(RIGHT + "\r")
    shell.run("TIMING OFF")
    assert "> TIMING\nTIMING is OFF" in shell.run("TIMING")


def test_watch_shows_changes_until_ctrl_c(shell: Terminal, session: Any) -> None:
    shell.run("SELECT t FROM typed WHERE id = 3;")
    shell.press("WATCH 0.2\r", "Every 0.2 s")
    session.execute("UPDATE typed SET t = 'changed' WHERE id = 3")
    shell.press("", "changed")
    assert "WATCH stopped." in shell.prompt(CTRL_C)
    session.execute("DELETE t FROM typed WHERE id = 3")


def test_tables_are_listed_with_key_and_size(shell: Terminal) -> None:
    assert re.search(r'shop \| events \| \(z, "A"\), n \| +[\d.]+ [KM]iB\n', shell.run("\\dt"))
    assert "Keyspace 'nope' not found" in shell.run("SHOW TABLES nope")


def test_import_uses_the_sessions_login(shell: Terminal, session: Any, tmp_path: Path) -> None:
    shell.run(f"COPY (SELECT * FROM events) TO '{tmp_path}/e.parquet' WITH PAGESIZE = 100;")
    shell.run(f"IMPORT '{tmp_path}/e.parquet' INTO copied WITH CREATE AND KEY = (z, n);")
    assert str(ROWS) in shell.run("SELECT count(*) FROM copied;")
    session.execute("CREATE ROLE IF NOT EXISTS guest WITH LOGIN = true AND PASSWORD = 'open-sesame'")
    script = f"LOGIN guest 'open-sesame'; IMPORT '{tmp_path}/e.parquet' INTO copied"
    refused = subprocess.run([HELENUS, "shell", *ARGUMENTS, "-e", script], capture_output=True, text=True)
    assert refused.returncode == 2 and "MODIFY" in refused.stderr
    session.execute("DROP TABLE copied")


def test_ctrl_c_stops_an_import_but_not_the_shell(shell: Terminal, tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "endless")
    with subprocess.Popen(["sh", "-c", "exec yes 7,x >endless"], cwd=tmp_path) as writer:
        try:
            shell.clear()
            shell.press(f"IMPORT '{tmp_path}/endless' INTO items WITH COLUMNS = (id, about)"
                        f" AND WORK = '{tmp_path}/work';\r", "rows read")
            assert "nothing was loaded" in shell.prompt(CTRL_C)
        finally:
            writer.kill()
    assert not list((tmp_path / "work").iterdir())
    assert "(1 rows)" in shell.run("SELECT id FROM items;")


def formatted(form: str, cql: str) -> str:
    command = [HELENUS, "shell", *ARGUMENTS, "--format", form, "-e", f"PAGING 2; TIMING ON; {cql}"]
    return subprocess.run(command, capture_output=True, check=True, timeout=120).stdout.decode()


def test_json_recreates_the_rows(session: Any) -> None:
    columns = session.cluster.metadata.keyspaces["shop"].tables["typed"].columns
    as_text = f"SELECT JSON {', '.join(columns)} FROM typed"
    before = list(session.execute(as_text))
    lines = formatted("json", "SELECT * FROM typed").splitlines()
    assert json.loads(lines[0])["m"] == {"[1, 2]": {"x": 0.1234567, "label": "it's"}}
    session.execute("TRUNCATE typed")
    for line in lines:
        session.execute("INSERT INTO typed JSON %s", [line])
    assert list(session.execute(as_text)) == before


@pytest.mark.extended
def test_csv_is_exact() -> None:
    text = formatted("csv", "SELECT id, t, d FROM typed WHERE id IN (1, 2, 3)")
    assert list(csv.reader(io.StringIO(text, newline="")))[:2] == [
        ["id", "t", "d"], ["1", AWKWARD, "0.30000000000000004"]]
    assert text.endswith('\n2,"",NaN\n3,,\n')


@pytest.mark.extended
def test_a_full_disk_fails_the_script() -> None:
    command = [HELENUS, "shell", *ARGUMENTS, "--format", "csv", "-e", "SELECT * FROM events"]
    with open("/dev/full", "w") as full:
        done = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, text=True, timeout=120)
    assert done.returncode == 2 and "Could not write the whole result" in done.stderr


@contextmanager
def paused(pid: int) -> Iterator[None]:
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


def test_a_slow_count_shows_progress_and_can_be_stopped(shell: Terminal, cluster: SecureCluster) -> None:
    shell.run("CONSISTENCY ALL")
    with paused(cluster.pids()[2]):
        shell.press("SELECT count(*) FROM events;\r", "% of the token ring")
        assert "Count stopped after" in shell.prompt(CTRL_C)
    assert f" {ROWS}\n" in shell.run("SELECT count(*) FROM events;")
    with paused(cluster.pids()[2]):
        shell.press("SELECT count(1) AS ends FROM events WHERE n < 5 OR n > 44 LIMIT 1 ALLOW FILTERING;\r",
                    "Counting")
    screen = shell.prompt()
    assert f" ends\n------\n  {ROWS // 5}\n" in screen and "Counting" not in screen
    shell.run("CONSISTENCY ONE")


@pytest.mark.extended
def test_slow_counts_are_exact_under_guardrails_and_masks(cluster: SecureCluster, session: Any) -> None:
    for statement in """
            CREATE ROLE reader WITH LOGIN = true AND PASSWORD = 'reader-password';
            GRANT SELECT ON KEYSPACE shop TO reader;
            CREATE TABLE masked (k int MASKED WITH DEFAULT, c int, s int STATIC, PRIMARY KEY (k, c));
            CREATE TABLE base (k int PRIMARY KEY, v int);
            CREATE MATERIALIZED VIEW by_v AS SELECT * FROM base WHERE k IS NOT NULL AND v IS NOT NULL
                PRIMARY KEY (v, k)""".split(";"):
        session.execute(statement)
    for k in range(20):
        session.execute("INSERT INTO masked (k, s) VALUES (%s, 0)", [k])
        session.execute("INSERT INTO masked (k, c) VALUES (0, %s)", [k])
        session.execute("INSERT INTO base (k, v) VALUES (%s, %s)", [k, k % 5 or None])
    counts = {"masked": 39, "by_v": 16, "events WHERE z > 39": 500, "events WHERE z IN (1, 2)": 100}
    with closing(Terminal(ARGUMENTS, 200, HELENUS_USERNAME="reader",
                          HELENUS_PASSWORD="reader-password")) as terminal:
        terminal.run("CONSISTENCY ALL")
        for source, count in counts.items():
            terminal.clear()
            with paused(cluster.pids()[2]):
                terminal.press(f"SELECT count(*) FROM {source} ALLOW FILTERING;\r", "Counting")
            assert f" {count}\n" in terminal.prompt()


@pytest.mark.extended
def test_only_the_users_own_refusals_are_audited(cluster: SecureCluster, session: Any) -> None:
    session.execute("CREATE ROLE clerk WITH LOGIN = true AND PASSWORD = 'clerk-password'")
    session.execute("GRANT SELECT ON KEYSPACE shop TO clerk")
    run(HELENUS, "node", "-h", NODES[0], "enableauditlog")
    with closing(Terminal(ARGUMENTS, 200, HELENUS_USERNAME="clerk",
                          HELENUS_PASSWORD="clerk-password")) as terminal:
        assert "CREATE MATERIALIZED VIEW" in terminal.run("SELECT * FROM items WHERE about = '';")
        assert "they need SELECT on system_views.metrics" in terminal.run("SHOW TABLES")
        session.execute("GRANT SELECT ON KEYSPACE system_views TO clerk")
        assert "KiB" in terminal.run("SHOW TABLES")
        terminal.run("TRUNCATE items;")
    run(HELENUS, "node", "-h", NODES[0], "disableauditlog")
    [log] = cluster.directory.glob("**/audit.jsonl")
    records = map(json.loads, log.read_text().splitlines())
    assert [each["operation"] for each in records if "error" in each and each["category"] == "AUTH"] == [
        "TRUNCATE items;"]
