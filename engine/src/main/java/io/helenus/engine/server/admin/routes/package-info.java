/// The routes of the admin API, one class for each subject. They run on the admin threads.
/// [io.helenus.engine.server.admin] describes the protocol and most routes; these serve routine maintenance:
///
/// | method | path | parameters | purpose |
/// |---|---|---|---|
/// | POST | `/v1/sstables/verify` | keyspace, tables | read all SSTables in full, and list the corrupt ones |
/// | POST | `/v1/sstables/upgrade` | keyspace, tables, all, before_millis | rewrite SSTables of older format versions, or all |
/// | GET | `/v1/sstables/of-partition` | keyspace, table, key, hex | the SSTables that hold part of a partition |
/// | POST | `/v1/compact/range` | keyspace, tables, start_token, end_token, key | compact the SSTables that overlap a token range or hold a partition |
/// | GET | `/v1/ring/ranges` | keyspace | each token range with its replicas |
/// | GET | `/v1/seeds` | | the configured seeds other than this node |
/// | *both* | `/v1/timeouts` | type, millis | the coordinator's request timeouts |
/// | *both* | `/v1/streams/throughput` | bytes_per_second | the limit on streaming to this node; 0 is unlimited |
/// | POST | `/v1/gc-statistics` | | garbage collections since the previous call, which it resets |
/// | POST | `/v1/stop` | | end the server process, as SIGTERM does |
///
/// Changed limits last until the node restarts.
@NullMarked
package io.helenus.engine.server.admin.routes;

import org.jspecify.annotations.NullMarked;
