# The base of all profiles. Settings that are missing here have Cassandra's built-in defaults.
cluster_name: peer

# Required, or set by the cassandra.yaml of the 5.0 distribution.
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
num_tokens: 16
commitlog_sync: periodic
commitlog_sync_period: 10000ms
column_index_size: 4KiB

# Most benchmarks have one replica, and drop their tables without needing a snapshot.
allocate_tokens_for_local_replication_factor: 1
auto_snapshot: false

# Features that the benchmarks and differential tests use.
drop_compact_storage_enabled: true
materialized_views_enabled: true
sasi_indexes_enabled: true
user_defined_functions_enabled: true
