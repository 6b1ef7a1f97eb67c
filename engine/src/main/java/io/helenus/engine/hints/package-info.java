/// Hinted handoff: a write that a replica did not take is kept here, on this node's disk, and given to it
/// when it is back. A *hint* is the payload of the message that the replica did not take, with the host that
/// it is for, when the write began, and when it must not be delivered any more. This package knows bytes and host
/// ids, and no schema.
///
/// The coordinator calls [io.helenus.engine.hints.Hints#keep], gossip tells [io.helenus.engine.hints.Hints]
/// who is up, and `engine.node` puts the parts together.
///
/// | class          | what it is                                                                         |
/// |----------------|------------------------------------------------------------------------------------|
/// | `Hints`        | the front door: takes hints, decides whom to give theirs, and when                 |
/// | `HintRules`    | which hints are kept and how fast they are delivered; operators change it          |
/// | `HostHints`    | one host: whether it is up, and its figures                                        |
/// | `HintFiles`    | finds at the start what is there                                                   |
/// | `HintLog`      | the files of one host                                                              |
/// | `HintFormat`   | their bytes                                                                        |
/// | `HintReader`   | reads a file, past what is damaged                                                 |
/// | `HintProgress` | up to where a file was taken                                                       |
/// | `HintReplay`   | gives a host its hints, a page at a time                                           |
///
/// # Threads
///
/// Any thread may call `Hints`; a call never waits. Hints go into a queue that is bounded in bytes. The
/// *owner*, an executor that runs one task at a time and may wait for disks, takes them from there and does
/// everything else; timers only hand work to it. When the queue is full a hint is lost, and counted.
///
/// # What is promised
///
/// A hint is in a file, as far as a crash of the process is concerned, when `Written` is told so, usually
/// within a millisecond. It is on stable storage after `hints_flush_period`. Hints are delivered in the order
/// of their files, at least once: a host may get again what it took right before a restart. None is delivered
/// after its time. A failed fsync is logged, and [io.helenus.engine.hints.Hints#forceAll] reports it to every caller whose
/// hints it may have covered. The host of a hint may be this node itself, if its own replica dropped the write.
///
/// A file is deleted when all in it was taken, refused for good or too old, or when an operator wants it. What is
/// kept for a host that has left the cluster goes to those who have its rows; before this node leaves, others get all
/// that it keeps, be it to keep it on.
///
/// # Files
///
/// `HOST-NUMBER.hints` in `hints_directory`; numbers ascend and are about the time in milliseconds. Files are
/// only appended to, and never after a restart. Integers are big-endian.
///
/// | part   | at | bytes | field       | meaning                                                       |
/// |--------|---:|------:|-------------|---------------------------------------------------------------|
/// | header |  0 |     4 | magic       | `HHNT`                                                        |
/// | header |  4 |     4 | version     | 1; a node does not start with a higher one                    |
/// | header |  8 |     8 | file id     | random                                                        |
/// | header | 16 |    16 | host        | id of the host that the hints are for                         |
/// | header | 32 |     4 | crc         | CRC32C of all before                                          |
/// | record |  0 |     4 | marker      | the upper half of the file id; by it the next record is found |
/// |        |    |       |             | after damage                                                  |
/// | record |  4 |     4 | length      | of the payload as it is here, 1 to 256 MiB                    |
/// | record |  8 |     4 | plain       | length of the payload before it was compressed; the same if   |
/// |        |    |       |             | it was not                                                    |
/// | record | 12 |     8 | made        | when the write began, in milliseconds since 1970              |
/// | record | 20 |     8 | expires     | seconds since 1970                                            |
/// | record | 28 |     4 | header crc  | CRC32C of file id, the record's offset, and all before        |
/// | record | 32 |     4 | payload crc | CRC32C of file id, the record's offset, and the payload       |
/// | record | 36 |     n | payload     | opaque, or an LZ4 block of it                                 |
///
/// What is not a record at the end of a file is what a crash or a full disk left, and is passed over. If
/// records follow, it is damage: the log names file, offset and bytes, and reading goes on with the next one.
/// A file whose header is damaged gets the ending `.damaged` and is kept for whoever wants to look.
///
/// Beside a file that is being delivered lies one with the ending `.taken`. The last record in it counts:
///
/// | at | bytes | field    | meaning                                                                     |
/// |---:|------:|----------|-----------------------------------------------------------------------------|
/// |  0 |     8 | position | in the other file; all before was taken                                     |
/// |  8 |     4 | crc      | CRC32C of the other file's id and the position                              |
@NullMarked
package io.helenus.engine.hints;

import org.jspecify.annotations.NullMarked;
