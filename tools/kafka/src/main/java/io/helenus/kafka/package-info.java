/// The Kafka Connect source connector. `tools/manual/operate/kafka.md` is the manual.
///
/// Each table is divided into a fixed number of [TableRange]s. A range is a source partition of Connect, so its offset stays valid
/// when it moves to another task. A [HelenusSourceTask] polls the [RangeReader]s of its ranges in turn, on the worker's thread.
///
/// A poll returns one page. Its events carry the offset before the page, and a closing heartbeat the offset after it. So no
/// committed offset is inside a change, also if a transformation drops events.
///
/// | stored by Connect | members                                                                        |
/// |-------------------|--------------------------------------------------------------------------------|
/// | source partition  | `table` as `keyspace.table`, `range` from 1                                    |
/// | source offset     | `ranges` (their number), `position`, and during the snapshot `snapshot_page`   |
@NullMarked
package io.helenus.kafka;

import org.jspecify.annotations.NullMarked;
