"""What `helenus upgradecheck` reports for nodes of the previous release."""

import json
import os

import pytest
from harness import Server, admin, helenus, release_launcher, wait_until, workspace

pytestmark = pytest.mark.extended

FIRST, SECOND = "127.0.215.1", "127.0.215.2"


@pytest.fixture(scope="module")
def old_release() -> str:
    return release_launcher(os.environ.get("PREVIOUS_RELEASE", "2.0"))


def check(*options: object, code: int) -> dict[str, list[str]]:
    report = json.loads(helenus("upgradecheck", "--host", FIRST, "--json", *options, code=code))
    return {each["name"]: each["affects"] for each in report["findings"]}


def test_a_node_that_is_down_and_a_refused_setting_are_listed(old_release: str) -> None:
    with workspace() as (work, cleanup):
        nodes = [Server(cleanup, work, address) for address in (FIRST, SECOND)]
        for node in nodes:
            node.launcher = [old_release]
            node.spawn("--seeds", FIRST).ready()
        wait_until("the join ends", lambda: not admin(FIRST, None, "status")["operations"])
        assert check(code=0) == {}

        file = work / "helenus.yaml"
        file.write_text("num_tokens: many\n")
        assert "num_tokens" in check("--config", file, code=1)["refused-settings"][0]

        nodes[1].stop()
        wait_until("the second node is down", lambda: "DOWN" in json.dumps(admin(FIRST, None, "status")))
        assert check(code=1) == {"topology": [f"{SECOND} is DOWN and NORMAL"]}
        assert check("--ignore", "topology", code=0) == {}


def test_an_earlier_upgrade_must_be_finalized_first(old_release: str) -> None:
    with workspace() as (work, cleanup):
        old, new = Server(cleanup, work, FIRST), Server(cleanup, work, FIRST)
        old.launcher = [old_release]
        old.spawn("--set=hold_feature_level=9").ready()
        assert list(check(code=1)) == ["feature-level"]

        old.stop()
        assert new.spawn().process.wait(120) != 0
        assert "nodetool finalizeupgrade" in new.output.read_text()

        old.spawn().ready()
        admin(FIRST, None, "upgrade/finalize", {})
        assert check(code=0) == {}
        old.stop()
        new.spawn().ready()
        wait_until("the level rises", lambda: "is complete" in helenus("upgradecheck", "--host", FIRST))
