"""Runs the checks of the Go, Node.js and Python drivers, and an application with Spring Data."""

import os
import subprocess

import pytest

from harness import ROOT, USER_HOME, Server


@pytest.mark.parametrize("driver", ["go", "node", "python"])
def test_driver(node: Server, driver: str) -> None:
    command = [f"{ROOT}/test/drivers/{driver}/run.sh", node.address, "9042"]
    assert subprocess.call(command, env=os.environ | USER_HOME) == 0


@pytest.mark.extended
def test_spring_data(node: Server) -> None:
    command = [f"{ROOT}/test/spring.sh", f"{node.address}:9042"]
    assert subprocess.call(command, env=os.environ | USER_HOME) == 0
