/// Administration of a running node: HTTP/1.1 with JSON on a port of its own, for `helenus node`,
/// `curl` and monitoring. There is no authentication: it listens on a loopback address unless the
/// setting `admin_address` says otherwise, and refuses what comes from web pages.
///
/// [io.helenus.engine.node] starts it last and ends it first. One event loop (`helenus-admin-loop`)
/// reads requests and writes answers; the work is done by `helenus-admin-…` threads, which end when
/// they are idle, and by whatever threads that work is given to. One request per connection.
///
/// A request's parameters are the members of its JSON body, or of its query where lists are separated
/// by commas. An unknown path or parameter is an error. The answer is an object: with status 200 what
/// was asked for, else `{"error": "…"}` with 400 (wrong), 403, 404, 405, 409 (does not fit what the
/// node is doing), 500 (failed), 501 (cannot be done here) or 503 (the node ends).
///
/// ```sh
/// curl http://127.0.0.1:7199/v1/info
/// curl -d '{"keyspace": "shop", "tables": ["items"]}' http://127.0.0.1:7199/v1/flush
/// ```
///
/// | method | path                           | parameters       | does                              |
/// |--------|--------------------------------|------------------|-----------------------------------|
/// | GET    | `/v1/version`                  |                  | release that the node stands for  |
/// | GET    | `/v1/info`                     |                  | what the node is and uses         |
/// | GET    | `/v1/status`                   | keyspace         | nodes by data centre, and what    |
/// |        |                                |                  | part of the keyspace each has     |
/// | GET    | `/v1/ring`                     | keyspace         | the same, and all tokens          |
/// | GET    | `/v1/cluster`                  |                  | versions, counts, keyspaces       |
/// | GET    | `/v1/endpoints`                | keyspace, table, | replicas of a key                 |
/// |        |                                | key              |                                   |
/// | GET    | `/v1/gossip`                   |                  | what gossip knows of all nodes    |
/// | GET    | `/v1/messages`                 |                  | messages to and from other nodes  |
/// | GET    | `/v1/clients`                  |                  | who is connected                  |
/// | POST   | `/v1/flush`                    | keyspace, tables | memtables to files; answers after |
/// | POST   | `/v1/decommission`             | force            | out of the cluster                |
/// | POST   | `/v1/removenode`               | `host_id`        | takes out one that is down        |
/// | POST   | `/v1/drain`                    |                  | no clients, all flushed, no writes|
/// | GET    | `/v1/native-transport`         |                  | whether clients are served        |
/// | POST   | `/v1/native-transport/enable`  |                  | listens for clients               |
/// | POST   | `/v1/native-transport/disable` |                  | stops listening for clients       |
/// | GET    | `/v1/hints`                    |                  | what is kept for which nodes, and |
/// |        |                                |                  | what has become of other hints    |
/// | DELETE | `/v1/hints`                    | endpoints        | deletes them, of all or some      |
/// | POST   | `/v1/hints/enable`             | datacenter       | keeps new ones, of all or one     |
/// | POST   | `/v1/hints/disable`            | datacenter       | keeps no new ones                 |
/// | POST   | `/v1/hints/pause`              |                  | delivers none                     |
/// | POST   | `/v1/hints/resume`             |                  | delivers them again               |
/// | POST   | `/v1/hints/window`             | millis           | for nodes that are away no longer |
/// | POST   | `/v1/hints/throttle`           | kib_per_second   | how fast; 0 is no limit           |
/// | GET    | `/v1/snapshots`                |                  | all, those of dropped tables too  |
/// | POST   | `/v1/snapshots`                | tag, keyspaces,  | takes one of all, of keyspaces,   |
/// |        |                                | table, tables,   | of a table in one, or of tables   |
/// |        |                                | skip_flush,      | by their full names               |
/// |        |                                | ttl_seconds      |                                   |
/// | DELETE | `/v1/snapshots`                | tag or all,      | deletes them; with `all` those    |
/// |        |                                | keyspaces,       | that are older than so long, or   |
/// |        |                                | older_than_*     | made before an instant            |
/// | POST   | `/v1/refresh`                  | keyspace, table  | takes in what lies in the table's |
/// |        |                                |                  | directory or in its `lost+found`; |
/// |        |                                |                  | `failed` names damaged files, and |
/// |        |                                |                  | those with rows of other nodes    |
/// | POST   | `/v1/import`                   | keyspace, table, | takes in files, or directories,   |
/// |        |                                | directories,     | of each all or none, and deletes  |
/// |        |                                | keep_repaired,   | them there unless `copy` is true  |
/// |        |                                | no_verify, copy, | (refuses rows of other nodes      |
/// |        |                                | no_tokens        | unless `no_tokens` is true)       |
/// | POST   | `/v1/discard`                  | keyspace, table, | gives up a damaged file: moves it |
/// |        |                                | file             | to the table's `lost+found`       |
/// | GET    | `/v1/backup`                   |                  | whether flushed files are kept    |
/// | POST   | `/v1/backup/enable`            |                  | keeps them, in `backups`          |
/// | POST   | `/v1/backup/disable`           |                  | keeps no more                     |
/// | GET    | `/v1/views/build`              | keyspace, view   | how far each node is with it      |
/// | POST   | `/v1/views/check`              | keyspace, view,  | compares it with its table, and   |
/// |        |                                | repair           | makes it equal if that is wanted  |
/// | GET    | `/v1/tables`                   | keyspace, tables | what tables consist of            |
/// |        |                                | or names         |                                   |
/// | GET    | `/v1/tables/thresholds`        | keyspace, table  | of files, from its options        |
/// | GET    | `/v1/tables/histograms`        | keyspace, table  | latencies and sizes of its reads  |
/// |        |                                |                  | and writes, in the last minutes   |
/// | GET    | `/v1/histograms`               |                  | latencies of all requests         |
/// | GET    | `/v1/pools`                    |                  | threads and what waits for them   |
/// | GET    | `/v1/toppartitions`            | keyspace, table, | watches so long which partitions  |
/// |        |                                | duration_ms, top,| are read and written most; then   |
/// |        |                                | capacity,        | answers                           |
/// |        |                                | samplers         |                                   |
/// | GET    | `/v1/tracing`                  |                  | which part of requests is traced  |
/// |        |                                |                  | unasked                           |
/// | POST   | `/v1/tracing`                  | probability      | sets it: 0 for none, 1 for all    |
/// | GET    | `/v1/logging`                  |                  | levels of loggers                 |
/// | POST   | `/v1/logging`                  | logger, level    | sets one; without a level it has  |
/// |        |                                |                  | that of the one above, without    |
/// |        |                                |                  | both all are as at the start      |
/// | GET    | `/v1/sstables/damaged`         |                  | files known to be damaged         |
/// | POST   | `/v1/sstables/recheck`         | files            | reads all of them; what is sound  |
/// |        |                                |                  | is as good as any from then on    |
/// | POST   | `/v1/indexes/rebuild`          | keyspace, table, | makes their files anew; answers   |
/// |        |                                | indexes          | after                             |
/// | POST   | `/v1/compact`                  | keyspace, tables,| all files of tables with each     |
/// |        |                                | split_output     | other; answers after. As the next |
/// |        |                                |                  | two, it names files that it left  |
/// |        |                                |                  | out as they are `damaged`         |
/// | POST   | `/v1/garbagecollect`           | keyspace, tables,| drops what newer files delete;    |
/// |        |                                | granularity      | `row` or `cell`                   |
/// | POST   | `/v1/repair`                   | keyspace, tables,| gives replicas what others have;  |
/// |        |                                | primary          | of ranges that begin with it only |
/// | POST   | `/v1/cleanup`                  | keyspace, tables | drops what the node does not own  |
/// | POST   | `/v1/compact/files`            | files            | these files; answers after        |
/// | GET    | `/v1/compactions`              |                  | running and wanted ones           |
/// | GET    | `/v1/compactions/history`      |                  | those that are done               |
/// | POST   | `/v1/compactions/stop`         | kind or id       | ends them                         |
/// | *both* | `/v1/compactions/throughput`   | mib_per_second   | how fast; 0 is no limit           |
/// | *both* | `/v1/compactions/concurrency`  | compactors       | how many at a time                |
/// | GET    | `/v1/autocompaction`           | keyspace, tables | whether strategies start them     |
/// | POST   | `/v1/autocompaction/enable`    | keyspace, tables | lets them; without a keyspace all |
/// | POST   | `/v1/autocompaction/disable`   | keyspace, tables | forbids it                        |
@NullMarked
package io.helenus.engine.admin;

import org.jspecify.annotations.NullMarked;
