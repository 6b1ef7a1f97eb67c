# Configuration of a Helenus node.
#
# Every setting is listed with its default, commented out: remove the "# " to change it. Names are
# Cassandra's where the meaning is the same. helenus server --set name=value overrides this file.
# An unknown name or an out-of-range value fails startup with an error that names it.
# Defaults that depend on the machine are shown for a heap of 1 GiB and two processors.
# Sizes: 512KiB, 32MiB, 8GiB. Durations: 500us, 10ms, 10s, 5m, 2h, 1d.

## Cluster and topology

# Reported to clients. Nodes with different cluster names do not join each other.
# cluster_name: Helenus

# The node's location, as used in `replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1}`.
# data_center: datacenter1
# rack: rack1

# How the node determines its own location; its peers learn it from the node. SimpleSnitch: datacenter1,
# rack1. GossipingPropertyFileSnitch: data_center and rack or, if they are unset, the lines dc=NAME and
# rack=NAME of cassandra-rackdc.properties next to helenus.yaml. No other snitch exists. Default: SimpleSnitch
# if the node is in datacenter1, rack1, otherwise GossipingPropertyFileSnitch.
# endpoint_snitch: SimpleSnitch

# The number of tokens (vnodes) that the node takes at its first start, and optionally the tokens
# themselves; otherwise they are chosen automatically. Later starts keep the node's tokens.
# num_tokens: 16
# initial_token: []

# Automatically chosen tokens balance the data centre for keyspaces with this replication factor.
# allocate_tokens_for_local_replication_factor: 3

# The dead node whose tokens a new node takes over: its address, host name or host id. The two settings
# mean the same, and a node that has joined ignores them.
# replace_address: ""
# replace_address_first_boot: ""

# Lets this node replace one that has the last replica of some rows, which are then lost.
# replace_accept_data_loss: false

# How long a metadata member may be down before another node takes over that role. The node stays in the
# cluster, and can be a member again once it has been up for as long.
# metadata_member_replace_after: 10m

## Storage and durability

# The node's data directory, as a list with one element. SSTables are in its subdirectory "data".
# data_file_directories: [~/.helenus/data]

# Where the commit log is stored. Default: "commitlog" in the data directory. On a separate disk, it does
# not compete with flushes.
# commitlog_directory: ~/.helenus/data/commitlog

# When a write is acknowledged. batch: once it is on disk; all writes that arrive during one sync share the
# next. group: likewise, but syncs are commitlog_sync_group_window apart, for volumes with few IOPS.
# periodic: immediately; the log is synced every commitlog_sync_period, so a process crash loses nothing,
# and a power loss the acknowledged writes of at most that period.
# commitlog_sync: batch
# commitlog_sync_period: 10s
# commitlog_sync_group_window: 1ms

# Size of a commit log segment. One mutation can be at most half as large.
# commitlog_segment_size: 32MiB

# When the commit log exceeds this size, the tables with the oldest unflushed writes are flushed to free
# their segments. Default: an eighth of its volume, from two segments to 8GiB.
# commitlog_total_space: 8GiB

# How records reach the disk. mapped: through a Chronicle Bytes buffer and direct I/O. memory_segment: the
# same with java.lang.foreign, which needs no JVM flags. channel: by plain writes and fsync. With
# commitlog_sync periodic, the first two map the segment instead, and a write error of that mapping can
# crash the node; mapped then needs Linux, and is replaced by memory_segment elsewhere.
# commitlog_access: mapped

# Start even if the commit log is missing, corrupt before its last synced byte, or partly of a newer
# version. Unreadable writes are lost. Each corrupt segment is logged and kept with the suffix .damaged.
# commitlog_ignore_replay_errors: false

# Take a snapshot before TRUNCATE and the DROP of a keyspace, table or column. If it fails, so does the statement.
# If a table is offline because its manifest is corrupt, DROP moves its files to lost+found.
# auto_snapshot: true

# How long automatic snapshots are kept; 0s keeps them forever.
# auto_snapshot_ttl: 7d

# Hard-link every flushed or imported SSTable into the table's backups directory. The node never deletes
# these links.
# incremental_backups: false

# The reaction to a disk error. stop: stop serving clients; nodetool still works. stop_paranoid: also
# stop for a single corrupt SSTable, and refuse to start with one. die: exit the process. best_effort and
# ignore: fail only the requests that need the affected files, as stop does for a corrupt SSTable.
# disk_failure_policy: stop

# The reaction to a commit log write error. stop: stop serving clients. stop_commit: reject all writes but
# serve reads. die: exit the process. ignore: fail writes that use the log, and serve reads.
# commit_failure_policy: stop

# Writes are rejected while the data or commit log disk has less free space than this, and resume when
# space is freed. Reads continue. Memtables are flushed early, while they still fit. 0 disables the check.
# min_free_space_per_drive: 50MiB

# Warn when live data and other files fill 88 % of the data disk, take no new token ranges at 90 %, and reject writes other
# than deletions when it is 95 % full. A node with little data on a large disk needs less free space; see manual/operate/disks.md.
# disk_protection_enabled: true

## Memory

# The memory of the whole process, from which the launcher derives the heap. Default: follows the heap, which is -Xmx,
# or half of the container or host. The next five settings are parts of it; see "Memory" in manual/operate/configuration.md.
# memory_total: 1316MiB

# Memory for memtables. Default: a quarter of the heap. Flushing starts when half of it is used.
# memtable_space: 256MiB

# The SSTable block cache. Default: a quarter of the heap. Scans bypass it, and get an eighth of its
# size for read-ahead. Vector search can borrow up to three quarters of it.
# block_cache_size: 256MiB

# Memory for client requests in flight. Default: a sixteenth of the heap. Above it the node applies
# backpressure: it stops reading from clients.
# native_transport_max_request_data_in_flight: 64MiB

# Memory for results that are being built or sent. Default: a sixteenth of the heap. One client can use at most half of
# it, and reads wait when it is full. A first page that needs more ends early with a warning; later pages shrink from
# 8MiB to 64KiB as it fills. An unpaged result fails if it needs more, or cannot get its memory within 5 seconds.
# native_transport_max_result_data_in_flight: 64MiB

# Memory that requests on all ports use while they execute: parsed statements, mutations, function results.
# Default: an eighth of the heap, and at least 32MiB. When it is in use, large requests wait up to 10 seconds.
# request_memory_budget: 128MiB

# The most of request_memory_budget that one request can use. A request that needs more fails with Invalid.
# Default: three quarters of request_memory_budget.
# max_request_memory: 96MiB

# Size of the prepared statement cache, which evicts the least recently used statement.
# prepared_statements_max: 10000

## Network

# The address and port for internode messages and bulk loads. Port 0 disables the listener.
# listen_address: 127.0.0.1
# storage_port: 7000

# The address at which other nodes reach this one, if it differs from listen_address, as behind NAT or in
# a container. Required if listen_address is 0.0.0.0. Seeds are identified by this address.
# broadcast_address: 127.0.0.1

# Contact points through which a new node joins the cluster; add :port if it is not storage_port. Use the
# same list on all nodes. A node without seeds creates its own cluster at its first start. If all seeds
# are new, the one with the lowest address creates the cluster once all have responded. A node belongs to
# its cluster permanently: a node that has run alone cannot join another cluster.
# A host name stands for all of its addresses and is looked up repeatedly.
# seeds: []

# Whether the first of the seeds, if it has no data, creates a cluster while the other seeds are not running. With
# false it waits for them, because it may have lost its disk and they may have a cluster. Use true for one start only.
# first_seed_starts_alone: false

# With false, a node without data exits instead of creating a cluster. Set it once the cluster exists, so that
# a node that is its own only seed and has lost its disk never serves an empty database.
# may_found_cluster: true

# A name that is unique in the cluster and outlasts the node's address and disk, such as that of its pod.
# auto_replace_wiped finds the node's predecessor by it.
# node_name: ""

# The failure detector's threshold for marking a node down, from 5 (fast, with more false positives) to
# 16. Raise it if network or host pauses last for seconds.
# phi_convict_threshold: 8

# The nodes to which this one compresses its messages: all, rack (those in other racks and data centres),
# dc (those in other data centres) or none. With none, it receives no compressed messages either.
# internode_compression: rack

# The native protocol server for clients. rpc_address defaults to listen_address. Port 0 picks a free port.
# start_native_transport: true
# rpc_address: 127.0.0.1
# native_transport_port: 9042

# The address advertised to drivers. Default: rpc_address, or broadcast_address if that is 0.0.0.0.
# broadcast_rpc_address: 127.0.0.1

# Larger requests are rejected, and their connection stays open. Cannot exceed
# native_transport_max_request_data_in_flight, which is also the default on a small heap.
# native_transport_max_frame_size: 16MiB

# Client connections above this number are closed immediately; -1 is unlimited.
# native_transport_max_concurrent_connections: -1

# Requests in flight per connection. Above either limit the node stops reading from that connection.
# native_transport_max_requests_per_connection: 32768
# native_transport_max_request_data_in_flight_per_connection: 8MiB

# A connection is closed after the stalled timeout if the client reads no responses, or sends nothing or
# does not log in after connecting. It is closed after the idle timeout if it sends no requests. 0s
# disables a timeout.
# native_transport_stalled_timeout: 1m
# native_transport_idle_timeout: 0s

# Translate the default timestamps that drivers send to this node's clock (manual/cql/timestamps.md). With false
# they are stored as they are, so a client with a wrong clock loses writes or hides those of others.
# correct_client_clocks: true

# The I/O transport for client and internode sockets (auto, epoll, io_uring or nio), and the number of
# event loop threads, by default one per processor.
# native_transport_io: auto
# native_transport_event_loops: 2

## Administration

# The HTTP admin API, used by nodetool. It follows authenticator, authorizer and
# client_encryption_options.
# admin_address defaults to listen_address if that is a loopback address, otherwise to 127.0.0.1. Port 0
# picks a free port, and is the default if native_transport_port is 0.
# start_admin: true
# admin_address: 127.0.0.1
# admin_port: 7199

# /metrics for Prometheus, /health/live and /health/ready; see manual/operate/monitor.md. The port is read-only. Beyond
# loopback, /metrics needs a login. start_metrics defaults to start_admin, and metrics_address to admin_address. Port 0
# picks a free port, and is the default if admin_port is 0. If metrics_port is not set and 9180 is in use, the
# node logs a warning and starts without it.
# start_metrics: true
# metrics_address: 127.0.0.1
# metrics_port: 9180

# How many tables get metric series of their own. The busiest and largest are chosen; the rest share one series.
# metrics_max_tables: 100

## DynamoDB API

# The port of the DynamoDB API on rpc_address, such as 8000. It is off unless set, and 0 picks a free port. It uses
# client_encryption_options, and the native transport's timeouts and limits on connections and request data.
# dynamodb_port: ""

# The keyspace of the API's tables, which the first CreateTable creates. Use the same name on all nodes.
# dynamodb_keyspace: dynamodb

# The shortest pause between two scans of a table for expired items.
# dynamodb_expiry_interval: 10s

# Where ExportTableToPointInTime may write, and where ImportTable may read: lists of locations, written like
# backup_location. A last segment {role} gives each role its own folder. Use the same lists on all nodes.
# dynamodb_export_locations: []
# dynamodb_import_locations: []

## Timeouts

# How long the coordinator of a read by partition key waits for the replicas that the consistency level
# requires, before it returns a timeout error.
# read_request_timeout: 5s

# The timeout of a read that scans a range of partitions.
# range_request_timeout: 10s

# The timeout of a write.
# write_request_timeout: 2s

# The timeout of a counter update.
# counter_write_request_timeout: 5s

# How long a lightweight transaction waits for its partition and retries its Paxos rounds. One that has been proposed gets as long
# again to learn its outcome.
# cas_contention_timeout: 1800ms

# The timeout of TRUNCATE.
# truncate_request_timeout: 1m

# The timeout of all other requests. A schema change returns within four fifths of it, before the driver
# times out. Once committed, it waits up to one second for all live nodes to have the new schema.
# request_timeout: 10s

## Hinted handoff

# Store a hint for each write that a replica misses, and replay it when the replica is back. No hints are
# stored for nodes in the listed data centres.
# hinted_handoff_enabled: true
# hinted_handoff_disabled_datacenters: []

# A node that is down or full for longer gets no more hints, and automatic repair catches it up when it is back.
# max_hint_window: 3h

# The replay rate per second to one node, shared by all nodes that replay to it (0 leaves it to pacing_enabled),
# and the number of nodes that this node replays to concurrently.
# hinted_handoff_throttle: 0MiB
# max_hints_delivery_threads: 2

# Where hints are stored. Default: "hints" in the data directory. min_free_space_per_drive also applies to this disk.
# hints_directory: ~/.helenus/data/hints

# How often hint files are fsynced. A power loss can lose the hints of this period, except those that a
# write's acknowledgement depends on, as at ANY. A process crash loses none that were written to their file.
# hints_flush_period: 10s

# The size of one hint file, and of all hints for one node (0 is unlimited).
# max_hints_file_size: 128MiB
# max_hints_size_per_host: 0

# When all hints together reach this size, the nodes with the most get no more, and automatic repair catches them up.
# Default: an eighth of their volume, at most 1TiB.
# hints_total_space: 1TiB

# Delete a hint file within an hour after all its hints have expired. Otherwise it is deleted when the
# node is back or has left the cluster.
# auto_hints_cleanup_enabled: false

# none or LZ4Compressor. Hints are compressed one by one, which pays off from a few hundred bytes per row.
# hints_compression: none

## Queries

# Reader threads for reads that need disk I/O, and the length of their queue. Reads served from memory use
# neither. The default is four threads per processor, at most one per 16 MiB of heap, and from 16 to 256.
# concurrent_reads: 16
# concurrent_reads_queue: 4096

# Tombstones scanned per page, or per partition of an IN query. Above the first threshold the node logs a
# warning and sends it to the client; above the second the read fails. Deleted and expired cells, row
# tombstones and range tombstone bounds count until gc_grace_seconds has passed.
# tombstone_warn_threshold: 1000
# tombstone_failure_threshold: 100000

# A read causes a warning, or fails, if it scans (local) or returns (coordinator) more bytes than this.
# 0 disables a threshold.
# local_read_size_warn_threshold: 0
# local_read_size_fail_threshold: 0
# coordinator_read_size_warn_threshold: 0
# coordinator_read_size_fail_threshold: 0

# A multi-partition batch causes a warning above the first size and is rejected above the second. Sizes are
# computed as in Cassandra, with about 20 bytes of overhead per value.
# batch_size_warn_threshold: 5KiB
# batch_size_fail_threshold: 50KiB

# An unlogged batch with more partitions causes a warning.
# unlogged_batch_across_partitions_warn_threshold: 10

# Slower statements, and all that time out, are logged with their keyspace, client, role, row count and where their time
# went: at most 20 per minute, slowest first. Literals in writes and failed statements are omitted. 0s disables the slow query log.
# slow_query_log_timeout: 500ms

# Allow clients to define and call Java functions and aggregates. Functions are sandboxed, but use the
# node's CPU: a call causes a warning after the first timeout and is aborted after the second.
# user_defined_functions_enabled: false
# user_defined_functions_warn_timeout: 500ms
# user_defined_functions_fail_timeout: 1500ms

# Allow clients to create materialized views. Existing views are updated either way.
# materialized_views_enabled: true

# Allow MASKED WITH in CREATE TABLE and ALTER TABLE. Existing masks are kept either way. The default is
# true with an authenticator.
# dynamic_data_masking_enabled: false

## Compaction, streaming and repair

# Concurrent compactions, and the threads that they share. Default: half the number of processors,
# between 2 and 32.
# concurrent_compactors: 2

# The token ranges of one compaction, and of one flush, that are written in parallel. 0 means half
# the number of processors, between 1 and 32. Index builds use as many threads as a flush.
# max_subcompactions: 0
# memtable_flush_writers: 0

# The least input of such a range, in SSTables or memtable. Each range becomes an SSTable.
# min_sstable_fragment_size: 64MiB

# The size at which an SSTable ends; a partition is never divided. Compactions commit in slices of a few
# such files. 0 is 1/256 of the data volume, and at most 1 GiB unless the strategy has its own option.
# max_sstable_size: 0B

# The total read rate of all compactions; 0 is unlimited. Default: 32 MiB/s for every two processors,
# between 64 and 1024 MiB/s.
# compaction_throughput: 64MiB/s

# The most that this node receives by streaming; 0 leaves the rate to pacing_enabled. Despite the name,
# which is Cassandra's, the limit applies on the receiving node.
# stream_throughput_outbound: 0/s

# Run anti-entropy repair automatically: every range within a third of its table's gc_grace_seconds, and at
# once after this node has missed writes. Tombstones are purged only after a repair; see manual/operate/repair.md.
# auto_repair_enabled: true

# The most that all automatic repairs together read on this node; 0 sets no cap. They read more slowly if
# that is enough to keep the schedule.
# auto_repair_throughput: 0/s

# Automatic repair skips unchanged data, but reads all of it this often to find corruption.
# auto_repair_full_interval: 14d

# The most that all repairs together read on this node, uncompressed; 0 leaves the rate to pacing_enabled.
# repair_throughput: 0/s

# Allow the table option unsafe_aggressive_sstable_expiration. It drops expired SSTables without checking
# whether they shadow data in other SSTables, so deleted data can reappear.
# allow_unsafe_aggressive_sstable_expiration: false

## Guardrails

# Guardrails (manual/operate/guardrails.md) warn about or refuse the requests of everybody but superusers.
# -1 is no limit. These limit the number of schema objects; views count as tables.
# keyspaces_warn_threshold: -1
# keyspaces_fail_threshold: -1
# tables_warn_threshold: -1
# tables_fail_threshold: -1
# columns_per_table_warn_threshold: -1
# columns_per_table_fail_threshold: -1
# secondary_indexes_per_table_warn_threshold: -1
# secondary_indexes_per_table_fail_threshold: -1
# materialized_views_per_table_warn_threshold: -1
# materialized_views_per_table_fail_threshold: -1
# fields_per_udt_warn_threshold: -1
# fields_per_udt_fail_threshold: -1

# The replication factor of a keyspace in each data centre that has replicas.
# minimum_replication_factor_warn_threshold: -1
# minimum_replication_factor_fail_threshold: -1
# maximum_replication_factor_warn_threshold: -1
# maximum_replication_factor_fail_threshold: -1

# The rows per page that a client requests.
# page_size_warn_threshold: -1
# page_size_fail_threshold: -1

# The distinct partition keys of a SELECT with IN.
# partition_keys_in_select_warn_threshold: -1
# partition_keys_in_select_fail_threshold: -1

# The elements and the size, such as 1MiB, of a collection that one statement assigns or adds.
# items_per_collection_warn_threshold: -1
# items_per_collection_fail_threshold: -1
# collection_size_warn_threshold: -1
# collection_size_fail_threshold: -1

# How far the timestamp of a write may be ahead of, or behind, the coordinator's clock, such as 1h; at least 1s.
# maximum_timestamp_fail_threshold also applies to superusers. 
# maximum_timestamp_warn_threshold: -1
# maximum_timestamp_fail_threshold: 3d
# minimum_timestamp_warn_threshold: -1
# minimum_timestamp_fail_threshold: -1

# The disk usage of the replicas of a write (manual/operate/disks.md).
# data_disk_usage_percentage_warn_threshold: -1
# data_disk_usage_percentage_fail_threshold: -1

# The capacity from which disk usage is computed, if it is less than the disk's.
# data_disk_usage_max_disk_size: -1

# With false, the node refuses ALLOW FILTERING, DROP TABLE and TRUNCATE, DROP KEYSPACE, CREATE INDEX, or
# keyspaces with SimpleStrategy.
# allow_filtering_enabled: true
# drop_truncate_table_enabled: true
# drop_keyspace_enabled: true
# secondary_indexes_enabled: true
# simplestrategy_enabled: true

# Consistency levels that cause a warning or are refused, such as [ANY, ALL].
# read_consistency_levels_warned: []
# read_consistency_levels_disallowed: []
# write_consistency_levels_warned: []
# write_consistency_levels_disallowed: []

## TLS

# TLS on the client ports (manual/operate/secure.md). A section with TLS and no keystore uses a certificate that the node
# derives from cluster_secret. Files may be PEM, PKCS#12 or JKS; they are reloaded when they change.
# A relative path starts at the folder of helenus.yaml. On the command line: --set section.name=value.
# client_encryption_options:
#   enabled: false
#   # Accept both TLS and plain connections. Default: true unless TLS is enabled, if there is a keystore or the
#   # node takes logins beyond loopback.
#   optional: false
#   # The node's private key and certificate chain. If a PEM key has no certificate, name its file too.
#   keystore: ""
#   keystore_password: ""
#   certificate: ""
#   # Whether clients must present a certificate: true, false or optional. The truststore verifies it.
#   require_client_auth: false
#   truststore: ""
#   truststore_password: ""
#   # Revoked client certificates: CRLs in PEM or DER, signed by authorities of the truststore. It is reloaded.
#   crl_file: ""
#   # Require a client's certificate to name the address from which it connects.
#   require_endpoint_verification: false
#   # The type of binary stores: JKS or PKCS12 (each reads both), or JCEKS. PEM is recognized by content.
#   store_type: JKS
#   # How certificate chains are validated: PKIX or SunX509.
#   algorithm: PKIX
#   # TLS means TLSv1.3 and TLSv1.2. A list in accepted_protocols replaces it. No cipher_suites: the defaults.
#   protocol: TLS
#   accepted_protocols: []
#   cipher_suites: []
#   # Cassandra's form for PEM text in helenus.yaml, in place of keystore and truststore.
#   ssl_context_factory:
#     class_name: DefaultSslContextFactory
#     parameters:
#       private_key: ""
#       private_key_password: ""
#       trusted_certificates: ""

# TLS between nodes, on storage_port. Settings without a comment are as in client_encryption_options.
# server_encryption_options:
#   # Which connections this node encrypts: none, rack (to other racks), dc (to other data centres) or all.
#   # Default: all with cluster_secret, and beyond loopback unless allow_unauthenticated_access is true.
#   internode_encryption: none
#   # With cluster_secret and no keystore, the default is that of allow_unauthenticated_access.
#   optional: false
#   keystore: ""
#   keystore_password: ""
#   certificate: ""
#   # Another key and certificate for the connections that this node opens.
#   outbound_keystore: ""
#   outbound_keystore_password: ""
#   # Without this, anybody who can reach storage_port can join the cluster. Default: true with a generated
#   # certificate, and beyond loopback unless allow_unauthenticated_access is true.
#   require_client_auth: false
#   truststore: ""
#   truststore_password: ""
#   # Revoked node certificates, as for clients.
#   crl_file: ""
#   # Require a node's certificate to name its broadcast address. Cassandra's default is false.
#   require_endpoint_verification: true
#   store_type: JKS
#   algorithm: PKIX
#   protocol: TLS
#   accepted_protocols: []
#   cipher_suites: []
#   # Must be false: there is no separate port for TLS.
#   legacy_ssl_storage_port_enabled: false
#   ssl_context_factory:
#     class_name: DefaultSslContextFactory
#     parameters:
#       private_key: ""
#       private_key_password: ""
#       trusted_certificates: ""

## Authentication and permissions

# How clients log in (manual/operate/authentication.md): AllowAllAuthenticator, PasswordAuthenticator,
# MutualTlsAuthenticator or MutualTlsWithPasswordFallbackAuthenticator. The short form is
# `authenticator: PasswordAuthenticator`, which is the default if the node listens beyond loopback and
# HELENUS_SUPERUSER_PASSWORD is set.
# authenticator:
#   class_name: AllowAllAuthenticator
#   parameters:
#     # The identity of a client certificate is its spiffe:// URI. There is no other validator.
#     validator_class_name: SpiffeCertificateValidator

# For securing a running cluster: a client with wrong credentials is admitted as anonymous, and
# permissions on data are not enforced. The node is not secure until this is false again.
# auth_transitional_mode: false

# A node that listens beyond loopback does not start unless clients and other nodes must authenticate. This keeps it
# open to anybody on a trusted network. The variable HELENUS_ALLOW_UNAUTHENTICATED_ACCESS sets it too.
# allow_unauthenticated_access: false

# The secret with which nodes prove that they belong to the cluster: at least 32 random characters, the same on all
# nodes. The variable HELENUS_CLUSTER_SECRET sets it too; a file with it must not be readable by every account.
# During a rotation it is a list, of which the first is used and
# all are accepted. A first node that needs one generates it, in the file cluster-secret of its data directory.
# cluster_secret: []

# DNS names for the generated certificate, which always has the node's addresses and localhost.
# certificate_host_names: []

# Single sign-on (manual/operate/single-sign-on.md). It needs an authenticator that accepts passwords.
# oidc:
#   # The OpenID Connect provider whose tokens are accepted as passwords, exactly as in their iss claim.
#   issuer: ""
#   # A token's aud claim must contain one of these. In a token without aud, client_id must be one of them.
#   audience: []
#   # The claim that names the role. Choose one that users cannot edit.
#   role_claim: sub
#   # Whether a role that does not exist is created at its first login, with LOGIN and no permissions.
#   create_roles: false
#   # The claim that lists the groups. A dot in its name can descend into a nested object.
#   groups_claim: groups
#   # Entries of the form GROUP=ROLE. A session whose token has the group also has the role. Quote an entry with a comma.
#   group_roles: []
#   # Whether a connection is closed within 30 s after its token expires. Otherwise the token matters only at login.
#   close_on_expiry: true
#   # A JSON Web Key Set to read the keys from, instead of the issuer's discovery document.
#   jwks_file: ""
#   # PEM certificates to trust for HTTPS to the issuer, instead of those of the JVM.
#   ca_file: ""
#   # The public client as which the console signs in. Empty: the console asks for a password.
#   client_id: ""
#   # The scopes that the console requests.
#   scopes: [openid]

# Whether permissions are enforced (manual/cql/roles.md): AllowAllAuthorizer or CassandraAuthorizer. The
# short form is `authorizer: CassandraAuthorizer`. With an authenticator, this and the two authorizers below
# default to their Cassandra classes, which enforce.
# authorizer:
#   class_name: AllowAllAuthorizer

# Roles are stored in the cluster metadata. There is no other role manager.
# role_manager:
#   class_name: CassandraRoleManager

# Whether ACCESS TO DATACENTERS is enforced: AllowAllNetworkAuthorizer or CassandraNetworkAuthorizer.
# network_authorizer:
#   class_name: AllowAllNetworkAuthorizer

# Whether ACCESS FROM CIDRS is checked: AllowAllCIDRAuthorizer or CassandraCIDRAuthorizer.
# cidr_authorizer:
#   class_name: AllowAllCIDRAuthorizer
#   parameters:
#     # MONITOR logs a client outside the CIDR groups of its role; ENFORCE refuses its requests.
#     cidr_authorizer_mode: ENFORCE
#     cidr_checks_for_superusers: false

## Passwords

# After five failed logins from an address, its password checks wait up to this long. 0s disables that.
# auth_failure_delay_max: 1s

# Accept new passwords that are easy to guess, such as `cassandra` (manual/operate/passwords.md). For tests. The variable
# HELENUS_ALLOW_TRIVIAL_PASSWORDS sets it too.
# allow_trivial_passwords: false

# Accept passwords and tokens without TLS from public addresses. Clients on private networks never need this.
# The default is that of allow_unauthenticated_access.
# allow_cleartext_passwords: false

# Rules for new passwords (manual/operate/passwords.md). Below a _fail limit a password is rejected, and
# below a _warn limit the client gets a warning.
# password_policy:
#   # CassandraPasswordValidator turns the rules on.
#   validator_class_name: ""
#   # For GENERATED PASSWORD. There is no other generator.
#   generator_class_name: CassandraPasswordGenerator
#   # A password must reach more than this many of the four counts: upper_case, lower_case, digit, special.
#   characteristic_warn: 3
#   characteristic_fail: 2
#   max_length: 1000
#   length_warn: 12
#   length_fail: 8
#   upper_case_warn: 2
#   upper_case_fail: 1
#   lower_case_warn: 2
#   lower_case_fail: 1
#   digit_warn: 2
#   digit_fail: 1
#   special_warn: 2
#   special_fail: 1
#   # Reject runs of this length, such as abcde, 54321 or qwert.
#   illegal_sequence_length: 5
#   # A file of forbidden passwords, one a line.
#   dictionary: ""
#   # Whether errors and warnings name the broken rules.
#   detailed_messages: true

## Audit log

# The audit log, as JSON lines (manual/operate/audit.md).
# audit_logging_options:
#   enabled: false
#   # Cassandra's BinAuditLogger is accepted too, and writes the same JSON lines.
#   logger: FileAuditLogger
#   audit_logs_dir: ~/.helenus/data/audit
#   # An exclusion wins over an inclusion. An empty inclusion includes everything.
#   included_keyspaces: []
#   excluded_keyspaces: system,system_schema,system_virtual_schema
#   # The categories are QUERY, DML, DDL, DCL, OTHER, AUTH, ERROR, PREPARE and ADMIN.
#   included_categories: []
#   excluded_categories: []
#   included_users: []
#   excluded_users: []
#   # Record the primary keys that a request names, also if they are bound values. Masked columns stay hidden.
#   record_keys: false
#   # How often a new file begins: MINUTELY, HOURLY or DAILY.
#   roll_cycle: HOURLY
#   # When the queue is full, delay requests (true) or drop their records (false).
#   block: true
#   # Memory for records that are not written yet.
#   max_queue_weight: 16MiB
#   # The oldest files are deleted above this size. Default: an eighth of their volume, at most 16GiB.
#   max_log_size: 16GiB

## Encryption at rest

# Encryption at rest (manual/operate/encryption.md). 'helenus encryption keygen FILE' creates a key.
# transparent_data_encryption_options:
#   # Encrypt new files. With false, the keys below only serve to read files that are still encrypted.
#   enabled: false
#   # The current key: a file, or a shell command that prints it.
#   key_file: ""
#   key_command: ""
#   # Keys that some files still have after a rotation; 'nodetool encryptionstatus' shows which.
#   previous_key_files: []

## Backups, archive and cold storage

# The object store for backups, point-in-time restore and cold storage (manual/operate/backup.md):
# file:///path or s3://bucket/prefix. manual/operate/object-stores.md describes endpoints and credentials.
# It belongs to the cluster, as do the schedule and the archive's periods. An explicit "" turns backups off.
# backup_location: ""

# The cluster takes a backup in each backup_interval, such as 1d; 0s for none. Scheduled backups are deleted after
# backup_retention, except the latest; 0s keeps them. backup_throughput limits each node's uploads; 0 for no limit.
# backup_interval: 0s
# backup_retention: 7d
# backup_throughput: 64MiB/s

# The disk cache for the blocks of SSTables in cold storage (manual/operate/cold-storage.md), in the data directory.
# Default: a sixteenth of its volume, at most 1GiB.
# cold_storage_cache_size: 1GiB

# How far back RESTORE TABLE can go, at least (manual/operate/restore.md). With a backup_location, each node archives its
# writes continuously; 0s turns that off.
# archive_retention: 7d

# How often the archive takes a new base of each table. A restore replays the commit log since the last base.
# archive_base_interval: 1d

# How often the commit log is uploaded. The loss of all nodes loses at most this period and one upload's duration.
# archive_upload_interval: 15s

# Disk space for commit log segments and SSTables that wait for their upload. Beyond it, or beyond half of the
# free space, the node releases them and records a gap in the archive. Default: a quarter of the data volume, at most 8GiB.
# archive_max_backlog: 8GiB

## Unattended operations

# Slow streaming, repair, hint replay, flushes and compaction while they raise the p99 latency of clients by more than half,
# and slow writers while compaction is far behind; see manual/operate/streaming.md.
# pacing_enabled: true

# How often the node deletes snapshots whose TTL has passed. "nodetool expiresnapshots" does it at once.
# snapshot_expiry_interval: 10s

# How often the node adds a sample to its metrics history. The latest 1440 samples are kept as they are; older ones
# are merged into intervals of 10 minutes, and kept for a week.
# metrics_history_interval: 1m

# New nodes bootstrap as one group once no further one has started for this long. They wait at least 4 s, and
# one second for each GiB of the fullest node up to 2 minutes. A single new node waits only 1 s if no node has 64 MiB.
# bootstrap_group_window: 0s

# How long a member of a bootstrap group may be down before the others continue without it.
# bootstrap_group_timeout: 10m

# In about how many steps the bootstraps, replacements, decommissions and removals that this node
# drives hand their token ranges over. With 0, one that streams for under 20 s takes a single step,
# and a longer one takes up to 32.
# handover_steps: 0

# Make a new node a spare: it holds no data, and waits to replace a dead node of its rack.
# A node that has joined ignores this.
# spare: false

# How long a node must be down before this spare replaces it.
# auto_replace_after: 30m

# Whether a node that starts with an empty directory replaces the member that has its node_name or, if it has
# no name, its address.
# auto_replace_wiped: false

# Shift tokens when a node has more than its share of bytes or requests. Set it on all nodes.
# auto_balance: false

# How often auto_balance measures. It acts after 6 intervals of imbalance, and then pauses for 288 intervals.
# auto_balance_interval: 5m

# After tokens have moved, make the Java, Python and Go drivers reread them, by ending some connections.
# driver_ring_refresh: true

# If not 0, SIGTERM works like "nodetool safestop --allow-quorum-loss", and waits this long for the stop permit.
# The node then stops even without one.
# stop_permit_timeout: 0s

# The cluster's feature level does not rise above this by itself, so that an upgrade can be rolled back: 10 for 2.0.
# "nodetool finalizeupgrade", or a higher value on all nodes, ends the hold. 0 neither begins nor ends one.
# hold_feature_level: 0

# Do not apply the settings that ALTER SYSTEM has stored for the cluster. The node still accepts ALTER SYSTEM RESET, so
# this is the way to undo a value that keeps clients out.
# ignore_cluster_settings: false

# Count the cost of each role's statements, for system_views.statements and "nodetool topstatements".
# statement_statistics_enabled: true

# The console signs a user out after this long without input from keyboard or pointer; from 1m to 30d.
# console_idle_timeout: 15m
