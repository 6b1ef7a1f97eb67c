"""A backup and a restore keep several requests in flight to a store that responds as slowly as S3."""

import pytest
from backup_speed import measure
from harness import workspace
from slow_store import MIB, SlowStore


@pytest.mark.parametrize("file_mibs", [[20], [1, 1, 1]], ids=["parts and ranges", "small files"])
def test_requests_overlap(file_mibs: list[int]) -> None:
    with workspace() as (work, cleanup):
        store = SlowStore(cleanup, "127.0.123.200", latency=0.1, bytes_per_second=8 * MIB)
        measure(work, cleanup, store, "127.0.123.1", file_mibs)
        assert store.peak["PUT"] >= 2
        assert store.peak["GET"] >= 2
