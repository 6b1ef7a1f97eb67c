# Settings of a Helenus node.
#
# Every setting is here, with its default, commented out: take the "# " away to change one. Names are
# Cassandra's where they mean the same. The command line wins: helenus server --set name=value.
# An unknown name or a value outside its limits ends the start with an error that names it.
# Sizes: 512KiB, 32MiB, 8GiB. Durations: 500us, 10ms, 10s, 5m, 2h, 1d.

## The node and its place

# Told to clients, and what keeps clusters apart.
# cluster_name: Helenus

# Where the node is; replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1} counts on it.
# data_center: datacenter1
# rack: rack1

# How a node knows where it is; others learn it from the node. SimpleSnitch: all are in datacenter1, rack1.
# GossipingPropertyFileSnitch: where the two above say, or where they are not set, where the lines dc=NAME
# and rack=NAME of a file cassandra-rackdc.properties beside this one say. Default: the first if the node is
# in datacenter1, rack1, else the second. There are no others.
# endpoint_snitch: SimpleSnitch

# How many tokens of the ring the node takes at its first start, and which; chosen at random if none
# are given. Later starts keep what the node has.
# num_tokens: 16
# initial_token: []

## Files

# The node's own directory, as a list of one. Tables are in "data" below it.
# data_file_directories: [~/.helenus/data]

# The commit log. Default: "commitlog" in the node's directory. Another disk keeps it from competing
# with flushes.
# commitlog_directory: ~/.helenus/data/commitlog

# When a write is acknowledged. periodic: at once, and forced to disk every commitlog_sync_period: a
# crash of the process loses nothing, a loss of power at most that time. group: after it was forced,
# together with the others of commitlog_sync_group_window. batch: after it was forced, at once.
# commitlog_sync: periodic
# commitlog_sync_period: 10s
# commitlog_sync_group_window: 1ms

# Size of each file of the log; a write may be half as large.
# commitlog_segment_size: 32MiB

# Above this the oldest unflushed tables are flushed, so that their part of the log can go.
# commitlog_total_space: 8GiB

# How the log is written. mapped: Chronicle Bytes. memory_segment: java.lang.foreign, which needs no
# JVM flags, and stands in for mapped on systems other than Linux. channel: plain writes, slower.
# commitlog_access: mapped

# Start although the log is missing, damaged before its last forced byte, or partly of a later version,
# without what cannot be read. Each damaged file is named in the node's log, and kept with the ending
# .damaged.
# commitlog_ignore_replay_errors: false

# Keep what DROP and TRUNCATE take away as a snapshot, until helenus node clearsnapshot deletes it.
# auto_snapshot: true

# How long such a snapshot is kept; then it is deleted. 0s is for ever.
# auto_snapshot_ttl: 0s

# Keep files that bring new data, flushed or taken in, also as hard links in the tables' backups
# directories; nothing deletes them there.
# incremental_backups: false

# What happens when files cannot be read or written. stop: clients are no longer served, helenus node
# still answers. stop_paranoid: the same for a single damaged file, and no start with one. die: the
# process ends. best_effort, ignore: only what needs the files fails, as a damaged file does with stop.
# disk_failure_policy: stop

# What happens when the commit log cannot be written. stop: clients are no longer served. stop_commit:
# all writes are refused, reads go on. die: the process ends. ignore: only durable writes fail.
# commit_failure_policy: stop

# Writes are refused while less than this is free where data or the commit log lie; reads go on, and
# writes too as soon as there is room. What is unflushed is flushed before, while there is room for it. 0 is
# no limit.
# min_free_space_per_drive: 50MiB

## Memory. One budget, on the heap of the JVM; raise -Xmx (conf/jvm.options) together with it.

# Default: three quarters of -Xmx. The four below are parts of it.
# memory_total: 768MiB

# Unflushed writes. Default: a third of memory_total. A flush begins at half of it.
# memtable_space: 256MiB

# Blocks of SSTables. Default: a third of memory_total. Scans read past it, and have an eighth as much to
# read ahead. Up to three quarters of it are lent to searches for the nearest vectors, while there are some.
# block_cache_size: 256MiB

# Requests that were read and not answered yet. Default: a twelfth of memory_total. A client above it
# is not read from.
# native_transport_max_request_data_in_flight: 64MiB

# Results that are being made, or that no client has taken yet. Default: a twelfth of memory_total. The more
# of it is in use, the earlier pages end (at 8MiB with none, never before 64KiB); above it, reads wait. One
# client has at most half of it. So has an answer without pages: a larger one is refused, and one that finds
# no room within 5 seconds, too.
# native_transport_max_result_data_in_flight: 64MiB

# Prepared statements that are kept; the least recently used goes first.
# prepared_statements_max: 10000

## Network

# The address of the node for other nodes and for bulk loads, and its port; 0 does not listen.
# listen_address: 127.0.0.1
# storage_port: 7000

# Where other nodes reach this one, if that is another address than listen_address: of the machine of a
# container, or of a router. Has to be set where listen_address is 0.0.0.0. Seeds are given by these addresses.
# broadcast_address: 127.0.0.1

# Nodes of the cluster that a new node joins; by address, with :port where that is not storage_port. Give all
# nodes the same ones. Without any, the node makes a cluster of its own at its first start; if all of them are
# new, the one with the lowest address makes it when all have answered. A node stays in its cluster for good:
# one that was alone before is refused by others.
# seeds: []

# How sure a node has to be that a silent one is down, from 5 (at once, but perhaps wrong) to 16. Raise it
# where networks or neighbours make nodes stand still for seconds.
# phi_convict_threshold: 8

# The native protocol, for clients. Default of rpc_address: listen_address. Port 0 takes a free one.
# start_native_transport: true
# rpc_address: 127.0.0.1
# native_transport_port: 9042

# Where clients are told to connect. Default: rpc_address, or broadcast_address where that is 0.0.0.0.
# broadcast_rpc_address: 127.0.0.1

# The largest request; a larger one is refused, and its connection lives on. At most (and on a small
# heap by default) native_transport_max_request_data_in_flight.
# native_transport_max_frame_size: 16MiB

# Connections at a time; more are closed at once. -1 is no limit.
# native_transport_max_concurrent_connections: -1

# What one connection may have unanswered. A client above it is not read from.
# native_transport_max_requests_per_connection: 32768
# native_transport_max_request_data_in_flight_per_connection: 8MiB

# A client that takes none of its answers for so long, or says nothing at all after it has connected, is
# cut off; so is one that asks for nothing for the idle time. 0s is never.
# native_transport_stalled_timeout: 1m
# native_transport_idle_timeout: 0s

# How sockets of clients and of other nodes are driven: auto, epoll, io_uring or nio; and by how many
# threads, by default one for each processor.
# native_transport_io: auto
# native_transport_event_loops: 2

## Administration

# The port for helenus node (nodetool): HTTP and JSON, without passwords, so keep it to this machine.
# Default of admin_address: listen_address if that is a loopback address, else 127.0.0.1. Port 0 takes
# a free one, which is the default where native_transport_port is 0.
# start_admin: true
# admin_address: 127.0.0.1
# admin_port: 7199

## Requests to other nodes

# How long a request waits for the replicas that its consistency level wants; then its client gets the error
# that says how many have answered. Reads of partitions that are named, and of others; writes; additions to
# counters; taking part in the decision on a conditional write; TRUNCATE.
# read_request_timeout: 5s
# range_request_timeout: 10s
# write_request_timeout: 2s
# counter_write_request_timeout: 5s
# cas_contention_timeout: 1800ms
# truncate_request_timeout: 1m

# All others: a change of the schema is answered after four fifths of it, before a driver gives up.
# request_timeout: 10s

## Hinted handoff

# Keep what a replica does not take, because it is away or late, and give it to it when it is back; not for
# the nodes of these data centres.
# hinted_handoff_enabled: true
# hinted_handoff_disabled_datacenters: []

# A node that has been away for longer gets no new hints: repair it when it is back.
# max_hint_window: 3h

# What may be delivered to a node in a second, shared among the others that deliver to it, too; 0 is no limit.
# And how many nodes get theirs at the same time.
# hinted_handoff_throttle: 1MiB
# max_hints_delivery_threads: 2

# Where they lie. Default: "hints" in the node's directory. min_free_space_per_drive counts here, too.
# hints_directory: ~/.helenus/data/hints

# How often hints are forced to disk: a loss of power costs those of this time, a crash of the process none
# that were written.
# hints_flush_period: 10s

# Size of each file, and of all for one node; 0 is no limit.
# max_hints_file_size: 128MiB
# max_hints_size_per_host: 0

# Delete a file as soon as all in it is too old to be delivered, within an hour. Otherwise that happens when
# the node is back, or has left the cluster.
# auto_hints_cleanup_enabled: false

# none, or LZ4Compressor: each hint by itself, which pays for rows of some hundred bytes.
# hints_compression: none

## Reads

# Reads that may wait for a disk at a time, and how many more may wait for their turn. What is in
# memory needs neither.
# concurrent_reads: 16
# concurrent_reads_queue: 4096

# Tombstones that a read may scan (a page of a statement, or one partition of an IN): above the first,
# its client and the log are warned; above the second, it fails. Cells that are deleted or have expired,
# deleted rows and bounds of deleted ranges count, until gc_grace_seconds have passed.
# tombstone_warn_threshold: 1000
# tombstone_failure_threshold: 100000

# The same for the bytes of the rows that a read scans, and for those of the values that it returns.
# 0 is no limit.
# local_read_size_warn_threshold: 0
# local_read_size_fail_threshold: 0
# coordinator_read_size_warn_threshold: 0
# coordinator_read_size_fail_threshold: 0

# A batch that writes to several partitions: above the first size its client is warned, above the second it
# is refused. Sizes are counted as Cassandra counts them, about 20 bytes more per value than it has.
# batch_size_warn_threshold: 5KiB
# batch_size_fail_threshold: 50KiB

# Partitions of a batch that is not logged, above which its client is warned.
# unlogged_batch_across_partitions_warn_threshold: 10

# Statements that take longer are told in the log, with their client, the time and the rows: at most 20 lines a
# minute, the slowest first. Of writes the constants are left out. 0s tells none.
# slow_query_log_timeout: 500ms

# Whether clients may define functions and aggregates in Java, and call them. What a function can do is limited to
# computing, but it costs the node's time: a call that takes longer than the first duration is warned of, one that takes
# longer than the second is ended.
# user_defined_functions_enabled: false
# user_defined_functions_warn_timeout: 500ms
# user_defined_functions_fail_timeout: 1500ms

# Whether clients may create materialized views. Those that are there are kept up to date either way.
# materialized_views_enabled: true

# Whether columns may be defined, and altered, with a mask (MASKED WITH). What is masked already stays so.
# dynamic_data_masking_enabled: false

## Compaction

# Compactions at a time. Default: half of the processors, at least 2, at most 8.
# concurrent_compactors: 2

# What all compactions together may read in a second; 0 is no limit.
# compaction_throughput: 64MiB/s

# What the node may take from others in a second when rows are moved or repaired; 0 is no limit.
# stream_throughput_outbound: 24MiB/s

# Whether tables may have unsafe_aggressive_sstable_expiration: expired files are then dropped without
# asking whether they delete something in other files, which may come back.
# allow_unsafe_aggressive_sstable_expiration: false
