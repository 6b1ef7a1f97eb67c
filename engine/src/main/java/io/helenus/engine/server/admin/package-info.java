/// Administration of a running node: HTTP/1.1 with JSON on a port of its own, for `helenus node`, `curl` and
/// monitoring. It listens on a loopback address unless the setting `admin_address` says otherwise, and rejects
/// requests from other sites' pages. It also serves [io.helenus.engine.server.console], whose paths need a login only.
///
/// [io.helenus.engine.server.admin.AdminGuard] checks every request before its route is looked up, so a new route is
/// protected without doing anything. **A `GET` route must change nothing**, because the method decides the permission:
///
/// | setting | effect |
/// |---|---|
/// | `client_encryption_options` | TLS as for CQL clients; loopback may stay plain unless `require_client_auth` is `true` |
/// | `authenticator` | a request needs HTTP Basic credentials or a client certificate, or gets 401 |
/// | `CassandraAuthorizer` | `GET` needs SELECT on ALL MBEANS and any other method EXECUTE, or the request gets 403 |
/// | `AllowAllAuthorizer` with an authenticator | any role may `GET`; other methods need a superuser |
///
/// A restricted route, such as those of `/v1/restores`, needs a superuser in addition.
///
/// [io.helenus.engine.node] starts it last, or before a bootstrap, and stops it first. One event loop (`helenus-admin-loop`) reads requests
/// and writes responses. Operations run on `helenus-admin-…` threads, which exit when idle, and on the executors
/// that they delegate to. Each connection carries one request.
///
/// Parameters are the members of the JSON body, or query parameters with comma-separated lists. An unknown path or
/// parameter is an error. The response is a JSON object: the result with status 200, or `{"error": "…"}` with 400
/// (invalid request), 401, 403, 404, 405, 409 (conflicts with the node's state), 500 (failed), 501 (not supported here)
/// or 503 (shutting down, or too many logins). Flushes, compactions and index rebuilds respond when they have finished.
///
/// ```sh
/// curl http://127.0.0.1:7199/v1/info
/// curl -d '{"keyspace": "shop", "tables": ["items"]}' http://127.0.0.1:7199/v1/flush
/// ```
///
/// | method | path                           | parameters                | purpose                                    |
/// |--------|--------------------------------|---------------------------|--------------------------------------------|
/// | GET    | `/v1/version`                  |                           | the reported Cassandra version             |
/// | GET    | `/v1/info`                     |                           | node identity and resource use             |
/// | GET    | `/v1/status`                   | keyspace                  | nodes by data centre, with ownership       |
/// | GET    | `/v1/ring`                     | keyspace                  | the same, with all tokens                  |
/// | GET    | `/v1/cluster`                  |                           | versions, node counts, keyspaces           |
/// | GET    | `/v1/endpoints`                | keyspace, table, key      | replicas of a partition key                |
/// | GET    | `/v1/gossip`                   |                           | gossip state of all nodes                  |
/// | POST   | `/v1/gossip/enable`, `disable` |                           | resume or stop gossip                      |
/// | GET    | `/v1/messages`                 |                           | internode message statistics               |
/// | GET    | `/v1/streams`                  |                           | streaming to and from this node            |
/// | GET    | `/v1/streams/cluster`          |                           | streaming to all nodes                     |
/// | GET    | `/v1/clients`                  |                           | connected clients                          |
/// | POST   | `/v1/flush`                    | keyspace, tables          | flush memtables                            |
/// | POST   | `/v1/decommission`             | force                     | decommission this node                     |
/// | POST   | `/v1/removenode`               | `host_id`                 | remove a dead node                         |
/// | POST   | `/v1/removenode/force`         |                           | finish the removal without streaming       |
/// | POST   | `/v1/assassinate`              | node                      | remove a dead node without streaming       |
/// | POST   | `/v1/move`                     | token                     | move this node to another token            |
/// | GET    | `/v1/operations`               |                           | topology operations in progress            |
/// | POST   | `/v1/operations/abort`         | operation, node           | abort a bootstrap, decommission, removal   |
/// |        |                                |                           | or move                                    |
/// | POST   | `/v1/rebuild`                  | source_dc, keyspace,      | stream this node's ranges from other       |
/// |        |                                | tokens, sources,          | replicas again                             |
/// |        |                                | exclude_local_dc          |                                            |
/// | POST   | `/v1/rebuild/abort`            |                           | abort the rebuild                          |
/// | POST   | `/v1/metadata/recover`         | lost                      | recover from a lost metadata majority      |
/// | POST   | `/v1/drain`                    |                           | stop clients and writes, flush all tables  |
/// | GET    | `/v1/native-transport`         |                           | whether the native transport is running    |
/// | POST   | `/v1/native-transport/enable`  |                           | start the native transport                 |
/// | POST   | `/v1/native-transport/disable` |                           | stop the native transport                  |
/// | GET    | `/v1/hints`                    |                           | pending hints by node, and hint statistics |
/// | DELETE | `/v1/hints`                    | endpoints                 | delete the hints for all or some nodes     |
/// | POST   | `/v1/hints/enable`             | datacenter                | store hints, for all data centres or one   |
/// | POST   | `/v1/hints/disable`            | datacenter                | stop storing hints                         |
/// | POST   | `/v1/hints/pause`              |                           | pause hint replay                          |
/// | POST   | `/v1/hints/resume`             |                           | resume hint replay                         |
/// | POST   | `/v1/hints/window`             | millis                    | set the max hint window                    |
/// | POST   | `/v1/hints/throttle`           | kib_per_second            | set the replay rate; 0 is unlimited        |
/// | GET    | `/v1/snapshots`                |                           | list snapshots, also of dropped tables     |
/// | POST   | `/v1/snapshots`                | tag, keyspaces, table,    | snapshot everything, keyspaces, one table  |
/// |        |                                | tables, skip_flush,       | of a keyspace, or tables by qualified name |
/// |        |                                | ttl_seconds               |                                            |
/// | DELETE | `/v1/snapshots`                | tag or all, keyspaces,    | delete snapshots; `all` can be limited     |
/// |        |                                | older_than_*              | by age or by creation time                 |
/// | POST   | `/v1/refresh`                  | keyspace, table           | import SSTables from the table's directory |
/// |        |                                |                           | and its `lost+found`; `failed` lists corrupt |
/// |        |                                |                           | files and those with rows of other nodes   |
/// | POST   | `/v1/import`                   | keyspace, table,          | import files or directories, each          |
/// |        |                                | directories,              | atomically; deletes the source unless      |
/// |        |                                | keep_repaired, copy,      | `copy` is true; rejects rows of other      |
/// |        |                                | no_verify, no_tokens      | nodes unless `no_tokens` is true           |
/// | POST   | `/v1/discard`                  | keyspace, table, file     | move a corrupt SSTable to `lost+found`     |
/// | GET    | `/v1/backup`                   |                           | whether incremental backups are enabled    |
/// | POST   | `/v1/backup/enable`            |                           | link flushed SSTables into `backups`       |
/// | POST   | `/v1/backup/disable`           |                           | disable incremental backups                |
/// | GET    | `/v1/views/build`              | keyspace, view            | view build status of each node             |
/// | POST   | `/v1/views/check`              | keyspace, view, repair    | compare a view with its base table, and    |
/// |        |                                |                           | optionally repair it                       |
/// | GET    | `/v1/tables`                   | keyspace, tables or names | table statistics                           |
/// | GET    | `/v1/tables/thresholds`        | keyspace, table           | compaction thresholds                      |
/// | GET    | `/v1/tables/histograms`        | keyspace, table           | recent read and write latencies and sizes  |
/// | GET    | `/v1/histograms`               |                           | latencies of all requests                  |
/// | GET    | `/v1/metrics`                  | prefix                    | the metric registry, as on `/metrics`      |
/// | GET    | `/v1/pools`                    |                           | thread pools and their pending tasks       |
/// | POST | `/v1/snapshots/expire` | | deletes the expired snapshots |
/// | POST | `/v1/decommission/group` | nodes | decommissions nodes together |
/// | GET | `/v1/balance` | | the token shifts that would balance the disks |
/// | POST | `/v1/balance` | | carries them out |
/// | POST | `/v1/safestop` | timeout_seconds, allow_quorum_loss | waits for a stop permit, dismisses clients and drains |
/// | POST | `/v1/automation/pause` | | pauses unattended operations in the whole cluster |
/// | POST | `/v1/automation/resume` | | resumes them |
/// | GET | `/v1/tasks`                    |                           | the status of the background tasks         |
/// | GET    | `/v1/hotpartitions`            | top                       | the most requested partitions lately       |
/// | GET    | `/v1/toppartitions`            | keyspace, table, top,     | sample for the given duration, then        |
/// |        |                                | duration_ms, capacity,    | return the most active partitions          |
/// |        |                                | samplers                  |                                            |
/// | GET    | `/v1/slow-queries`             |                           | the latest 100 distinct slow statements    |
/// | GET    | `/v1/nodes`                    | reports                   | from every node: `compactions`, `repair`,  |
/// |        |                                |                           | `hot_partitions`, `requests`, `streams`,   |
/// |        |                                |                           | `slow_queries`, `tables`, `info`           |
/// | GET    | `/v1/tracing`                  |                           | the trace probability                      |
/// | POST   | `/v1/tracing`                  | probability               | set it, from 0 (none) to 1 (all)           |
/// | POST   | `/v1/tls/reload`               |                           | reload keystores and truststores           |
/// | GET    | `/v1/logging`                  |                           | logger levels                              |
/// | POST   | `/v1/logging`                  | logger, level             | set a level; without `level`, inherit the  |
/// |        |                                |                           | parent's; without either, reset all        |
/// | GET    | `/v1/sstables/damaged`         |                           | SSTables known to be corrupt               |
/// | POST   | `/v1/sstables/recheck`         | files                     | verify them; intact ones return to service |
/// | POST   | `/v1/indexes/rebuild`          | keyspace, table, indexes  | rebuild indexes                            |
/// | POST   | `/v1/compact`                  | keyspace, tables,         | major compaction; `damaged` lists skipped  |
/// |        |                                | split_output              | corrupt SSTables, as in the next two routes |
/// | POST   | `/v1/garbagecollect`           | keyspace, tables,         | drop data shadowed by newer SSTables,      |
/// |        |                                | granularity               | by `row` or `cell`                         |
/// | POST   | `/v1/cleanup`                  | keyspace, tables          | drop data that the node does not own       |
/// | POST   | `/v1/repair`                   | keyspace, tables, full,   | anti-entropy repair, as `nodetool repair`; |
/// |        |                                | primary, local, preview,  | tokens are texts. With `background` it     |
/// |        |                                | datacenters, threads,     | returns the job's `id` at once             |
/// |        |                                | start_token, end_token,   |                                            |
/// |        |                                | background                |                                            |
/// | POST   | `/v1/repair/await`             | id                        | a job's result, or its progress after 5 s  |
/// | POST   | `/v1/repair/cancel`            |                           | cancel the operator's jobs                 |
/// | POST   | `/v1/repair/enable`, `disable` |                           | switch automatic repair                    |
/// | GET    | `/v1/repair`                   | keyspace, tables          | verification of tables; latest jobs        |
/// | POST   | `/v1/compact/files`            | files                     | compact the given SSTables                 |
/// | GET    | `/v1/compactions`              |                           | running and pending compactions            |
/// | GET    | `/v1/compactions/history`      |                           | completed compactions                      |
/// | POST   | `/v1/compactions/stop`         | kind or id                | stop compactions                           |
/// | *both* | `/v1/compactions/throughput`   | mib_per_second            | the throughput limit; 0 is unlimited       |
/// | *both* | `/v1/compactions/concurrency`  | compactors                | the number of concurrent compactors        |
/// | GET    | `/v1/autocompaction`           | keyspace, tables          | whether automatic compaction is enabled    |
/// | POST   | `/v1/autocompaction/enable`    | keyspace, tables          | enable it; for all tables without `keyspace` |
/// | POST   | `/v1/autocompaction/disable`   | keyspace, tables          | disable it                                 |
/// | GET    | `/v1/cidr-groups`              |                           | the names of the CIDR groups               |
/// | GET    | `/v1/cidr-groups/cidrs`        | group                     | the CIDRs of a group                       |
/// | GET    | `/v1/cidr-groups/of-address`   | address                   | the groups that match an address best      |
/// | POST   | `/v1/cidr-groups/update`       | group, cidrs              | create or replace a group, on all nodes    |
/// | POST   | `/v1/cidr-groups/drop`         | group                     | drop it                                    |
///
/// [io.helenus.engine.backup], [io.helenus.engine.backup.cold] and [io.helenus.engine.server.admin.maintenance] list further routes.
@NullMarked
package io.helenus.engine.server.admin;

import org.jspecify.annotations.NullMarked;
