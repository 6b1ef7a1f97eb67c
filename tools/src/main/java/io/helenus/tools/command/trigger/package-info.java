/// `helenus trigger`: delivers a change feed to an HTTP endpoint, at least once and in order for each item. `Main` calls it, and
/// `tools/manual/operate/triggers.md` is the manual.
///
/// | class | job |
/// |---|---|
/// | `TriggerCommand`, `TriggerOptions` | the command line |
/// | `TriggerRunner`, `TriggerEnvironment` | the wiring, and the clocks, randomness and threads that the simulation replaces |
/// | `TriggerAdmin`, `Redrive`, `ItemReplay`, `NamedTable` | `--status`, `--reset` and `--redrive`, only on the state of the table that they name |
/// | `StateTables` | every statement on the stored state |
/// | `Instance`, `Lease` | acquire, renew and release shards, and store their checkpoints |
/// | `ShardReader`, `ShardWorker` | read one shard through a `FeedCursor` (package `lib.feed`), and form batches |
/// | `RecordFormat`: `StreamRecords`, `EnvelopeRecords` | turn changes into Lambda's records or Debezium's envelopes |
/// | `TableSource`, `StreamDefinition` | bind a trigger to a table, and to one stream of a DynamoDB table |
/// | `FilterPattern`, `RecordShape` | match Lambda's filter patterns with Event Ruler, and refuse those that no record can match |
/// | `RecordJson` | parses records, for filters and dead letters |
/// | `Delivery` | retries, bisection and dead letters |
/// | `Endpoint`: `HttpEndpoint`; `Outcome` | one HTTP request, and what its response means |
/// | `TriggerMetrics` | the Prometheus endpoint |
///
/// The main thread runs `Instance`. Each shard that it holds has a worker on a virtual thread, with one request in flight.
///
/// # Leases
///
/// A shard is one of N equal token ranges, so all changes of an item are in one shard. Its row has an `owner` with a TTL, and the
/// checkpoint. Every write to that row is an LWT on the owner, so an instance that has lost the lease cannot move the checkpoint.
/// The LWT also refuses to move it back.
/// A worker sends only while the last renewal is recent by the instance's monotonic clock, which ends before the TTL does.
///
/// Each instance also keeps a row with a TTL in `trigger_instances`. Shard `i` belongs to the live instance `i mod n` in the order
/// of their names. An instance stops the workers of other shards, lets their requests finish, and releases them with their last
/// checkpoint. The assignment only balances the work: instances that disagree on it still exclude each other by the lease.
///
/// # Checkpoints
///
/// A checkpoint never falls between two changes with the same time. So every owner counts the same records in a microsecond, and a
/// record has the same sequence number in every delivery. That number has the form of the Streams API's, but counts within the
/// trigger's shard.
///
/// # Barriers
///
/// A `truncate` or `load` event is a barrier: the endpoint must get it once, between all earlier and all later changes. Usually every
/// shard reads it, but a gap in the replication between regions is recorded only for its token range. So the first shard that has the
/// event delivers it, when the stored checkpoints of all others have reached its time. The later shards that have it wait until the
/// checkpoint of that shard has passed it. A barrier passes every filter and never becomes a dead letter. A DynamoDB stream has no
/// record for it, so its shard ends the instance instead, and does so in every instance that takes it over.
///
/// # Redrive
///
/// The handler may have had later changes of a dead letter's item. `ItemReplay` therefore sends the item's records from the feed, from
/// the dead letter to the present. A running instance may meanwhile deliver a newer change before the replay's last request ends. So the
/// replay reads on in rounds, and is done with an item only after a round without a change of it, or if no instance can have delivered
/// beyond the round's end. Only then does it delete the dead letters, so a redrive that is interrupted starts over.
@NullMarked
package io.helenus.tools.command.trigger;

import org.jspecify.annotations.NullMarked;
