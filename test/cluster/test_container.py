"""The image's entry point, with the variables, files and commands of Testcontainers' Cassandra modules."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from harness import ROOT, Server, wait_until, workspace

ADDRESS = "127.0.105.1"
ENTRY_POINT = str(ROOT / "tools/src/dist/entrypoint.sh")
PROPERTIES = "-Dcassandra.skip_wait_for_gossip_to_settle=0 -Dcassandra.initial_token=0"
SNITCH = "GossipingPropertyFileSnitch"
# The union of what the modules set.
MODULES = dict(JVM_OPTS=PROPERTIES, JVM_EXTRA_OPTS=PROPERTIES, HEAP_NEWSIZE="128M", MAX_HEAP_SIZE="1024M",
               CASSANDRA_SNITCH=SNITCH, CASSANDRA_ENDPOINT_SNITCH=SNITCH, CASSANDRA_DC="dc1",
               CASSANDRA_RACK="rack1", CASSANDRA_NUM_TOKENS="1", CASSANDRA_USERNAME="cassandra",
               CASSANDRA_PASSWORD="cassandra")
LOGIN = ("-u", "cassandra", "-p", "cassandra")


class Container(Server):
    def __init__(self, cleanup: ExitStack, work: Path) -> None:
        super().__init__(cleanup, work, ADDRESS)
        self.launcher, self.work, self.scripts = [ENTRY_POINT], work, work / "init"
        self.variables = MODULES | dict(
            PATH=f"{ROOT}/tools/bin:{os.environ['PATH']}", HELENUS_CONTAINER="true", CQLSH_HOST=ADDRESS,
            HELENUS_DATA=str(self.data), HELENUS_INIT_SCRIPTS=str(self.scripts), CASSANDRA_CONF=str(work),
            CASSANDRA_LISTEN_ADDRESS=ADDRESS, CASSANDRA_RPC_ADDRESS=ADDRESS)

    def arguments(self, *options: str) -> list[str]:
        return list(options)

    def start(self, *command: str) -> str:
        """Returns the output once the node is ready or has exited."""
        self.spawn(*command, **self.variables)
        wait_until("the start",
                   lambda: "Startup complete" in self.output.read_text() or not self.is_running())
        return self.output.read_text()

    def cqlsh(self, *arguments: str, succeeds: bool = True) -> str:
        done = subprocess.run([ENTRY_POINT, "cqlsh", *arguments], capture_output=True, text=True,
                              cwd=self.work, timeout=120, env=os.environ | self.variables)
        assert (done.returncode == 0) == succeeds, done
        return done.stdout + done.stderr


@pytest.fixture
def container() -> Iterator[Container]:
    with workspace() as (work, cleanup):
        yield Container(cleanup, work)


def test_the_modules_find_the_node_ready(container: Container) -> None:
    assert "Starting listening for CQL clients" in container.start("-Dcassandra.settings.cluster_name=A b")
    local = container.cqlsh("-e", "SELECT bootstrapped, data_center, cluster_name FROM system.local")
    assert "COMPLETED | dc1 | A b" in " ".join(local.split())
    (container.work / "init.cql").write_text("SELECT release_version FROM system.local;")
    assert "5.0" in container.cqlsh(*LOGIN, "--file", "init.cql")


def test_init_scripts_run_once_under_a_mounted_authenticator(container: Container) -> None:
    (container.work / "cassandra.yaml").write_text("authenticator: PasswordAuthenticator\n")
    container.variables |= dict(HELENUS_SUPERUSER_PASSWORD="cassandra",
                                HELENUS_ALLOW_TRIVIAL_PASSWORDS="true")
    container.scripts.mkdir()
    (container.scripts / "1.cql").write_text("CREATE KEYSPACE k; CREATE TABLE k.t (v text PRIMARY KEY);")
    (container.scripts / "2.sh").write_text("exit 3")
    output = container.start("cassandra", "-f")
    assert "2.sh failed with exit code 3" in output and "Startup complete" not in output
    assert container.process.wait() == 1

    (container.scripts / "2.sh").write_text("cqlsh -e \"INSERT INTO k.t (v) VALUES ('seeded')\"")
    output = container.start()
    assert "Startup complete" in output and "1.cql" not in output
    for login in LOGIN, ():
        assert "seeded" in container.cqlsh(*login, "-e", "SELECT v FROM k.t")
    del container.variables["HELENUS_SUPERUSER_PASSWORD"]
    assert "requires a user name" in container.cqlsh("-e", "SELECT v FROM k.t", succeeds=False)
