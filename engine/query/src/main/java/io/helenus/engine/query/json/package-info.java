/// Values of CQL types as JSON, in Apache Cassandra's spelling: what SELECT JSON and `to_json` write, and what INSERT
/// JSON and `from_json` read. Called while statements are bound and executed, on any thread.
///
/// | types                        | written as                                          | also read from              |
/// |------------------------------|-----------------------------------------------------|-----------------------------|
/// | numbers                      | numbers; NaN and infinities as `null`               | strings                     |
/// | `boolean`                    | `true`, `false`                                     | strings                     |
/// | `text`, `ascii`              | strings                                             |                             |
/// | `blob`                       | `"0xcafe"`                                          |                             |
/// | `timestamp`                  | `"2024-05-01 10:00:00.000Z"`                        | whole numbers beyond 32 bits: milliseconds |
/// | other simple types           | strings                                             |                             |
/// | lists, sets, tuples, vectors | lists                                               | strings that contain that JSON |
/// | maps, user types             | objects; other keys than strings as their JSON text | strings that contain that JSON |
///
/// Jackson only parses. The conversions and [JsonWriter] are our own because they follow CQL's types and Cassandra's spelling, and
/// write straight into a result's bytes. A statement keeps one writer for each selected type, with the encoded names of its fields.
@NullMarked
package io.helenus.engine.query.json;

import org.jspecify.annotations.NullMarked;
