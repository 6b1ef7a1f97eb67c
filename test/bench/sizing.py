"""Calculates the cluster for the application that sizing.md describes, from the measured results."""

import math
from dataclasses import dataclass

from collect import Results

WRITES_PER_SECOND, READS_PER_SECOND = 100_000, 10_000
DAYS, REPLICAS = 365, 3
NODE_CORES, NODE_BYTES = 8, 4e12
CPU_SHARE, DISK_SHARE = 0.5, 0.85
CORE_HOUR_DOLLARS, GB_MONTH_DOLLARS, TRAFFIC_GB_DOLLARS = 0.04, 0.08, 0.02
MONTH_HOURS = 730


@dataclass(frozen=True)
class Cluster:
    stored_bytes: float
    busy_cores: float
    bytes_per_second: float

    @property
    def nodes_for_disk(self) -> int:
        return whole_zones(self.stored_bytes / (DISK_SHARE * NODE_BYTES))

    @property
    def nodes_for_cpu(self) -> int:
        return whole_zones(self.busy_cores / (CPU_SHARE * NODE_CORES))

    @property
    def nodes(self) -> int:
        return max(self.nodes_for_disk, self.nodes_for_cpu)

    @property
    def limit(self) -> str:
        return "disk" if self.nodes == self.nodes_for_disk else "CPU"

    @property
    def node_dollars(self) -> float:
        return self.nodes * (NODE_CORES * CORE_HOUR_DOLLARS * MONTH_HOURS
                             + NODE_BYTES / 1e9 * GB_MONTH_DOLLARS)

    @property
    def traffic_dollars(self) -> float:
        return self.bytes_per_second * 3600 * MONTH_HOURS / 1e9 * TRAFFIC_GB_DOLLARS


def whole_zones(nodes: float) -> int:
    """Each zone holds one replica, so all need the same number of nodes."""
    return REPLICAS * math.ceil(nodes / REPLICAS)


def cluster(results: Results, cpu_of: str, traffic_of: str, closed_layout: str, open_layout: str) -> Cluster:
    row_bytes = results["closed-windows"]["metrics_5ms"]
    rows_per_day = REPLICAS * WRITES_PER_SECOND * 86_400
    cpu, traffic = results["shapes-three"], results["traffic"]
    return Cluster(
        rows_per_day * (DAYS * row_bytes[closed_layout] + row_bytes[open_layout]),
        (WRITES_PER_SECOND * cpu["write"][cpu_of]["micros"]
         + READS_PER_SECOND * cpu["slice-250"][cpu_of]["micros"]) / 1e6,
        WRITES_PER_SECOND * traffic["write-point"][traffic_of]
        + READS_PER_SECOND * traffic["read-100"][traffic_of])


def clusters(results: Results) -> tuple[Cluster, Cluster]:
    """Helenus with its defaults, and Cassandra with its best setting for each resource."""
    return (cluster(results, "helenus", "helenus", "in_columns", "in_rows"),
            cluster(results, "cassandra-latest", "cassandra-all", "5.0.6-zstd", "5.0.6-zstd"))
