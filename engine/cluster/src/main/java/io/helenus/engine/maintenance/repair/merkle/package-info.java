/// Compares token ranges between their replicas with Merkle trees, and copies the rows that differ. Called by
/// [io.helenus.engine.maintenance.repair], which decides what to repair and when. Everything here blocks and runs on repair
/// threads; only `RepairServer` receives messages on an event loop.
///
/// | class | side | job |
/// |---|---|---|
/// | `SegmentRepair` | coordinator | repairs one `RepairSegment`: some token ranges of a table with the same replicas |
/// | `UnverifiedKeys` | coordinator | for streaming: finds where other sources may differ from the one whose files were copied |
/// | `TreeDescent` | coordinator | finds the rows in which one replica's tree differs from the local one |
/// | `SessionClient` | coordinator | sends the requests of a session and waits for the responses |
/// | `RepairServer` | replica | holds the open sessions and dispatches their requests |
/// | `ReplicaSession` | replica | serves the requests of one session |
/// | `PageScanner` | replica | reads one page and hashes its canonical content |
/// | `PageThrottle` | replica | applies the rate limits to that scan, within its timeout |
/// | `ColdExclusion`, `ColdObjectChecks` | replica | what a screening scan leaves out; whether the store has the cold objects |
/// | `RowTree` | replica | the Merkle tree of one page |
/// | `RepairProtocol`, `RepairCounters`, `RepairEnvironment` | both | encoding, progress counters, dependencies |
///
/// # A session
///
/// The coordinator is one of the replicas.
///
/// 1. `OPEN`: each replica takes a mark ([io.helenus.engine.storage.verification]) and reports the tokens that have
///    changed since the last verification. Only those are compared. If the replicas disagree about that verification,
///    or many tokens have changed, all rows are compared.
/// 2. `SCAN`: the coordinator reads a *page* of at most 65,536 rows or 8 MiB, then the other replicas read the same keys.
///    A replica that reaches its own limit first shortens the page for all. Each keeps the page's row hashes in memory.
/// 3. `CHILDREN`, `ROWS`: where root hashes differ, the coordinator descends the trees level by level, down to single rows.
/// 4. The coordinator reads the differing rows from all replicas, with all their tombstones, and writes to each replica
///    what it is missing (`RowExchange`). These are ordinary writes, so they update views and indexes. Of replicas with equal
///    root hashes only the nearest sends the rows; the others confirm them with a digest.
/// 5. After the last page, `PREPARE`: each replica fsyncs, and confirms that it has lost no rows, that the store has its
///    cold objects, and that the range has exactly these replicas. A replica that has restarted no longer has the session,
///    which fails it.
/// 6. `COMMIT`: each replica records the verification. If one misses it, the next repair compares all rows.
///
/// # Canonical content
///
/// Hashes leave out what equal replicas may differ in: shadowed data, cells of dropped columns, and tombstones and expired
/// cells older than `gc_grace_seconds`. Leaving out an old tombstone is safe. If it shadows data that another replica
/// still has, the hashes of that data differ, and step 4 delivers the tombstone. Otherwise no replica needs it.
///
/// The leaves of a tree are rows with their collection elements, and range tombstones. They are ordered by a hash of
/// their key, so the tree is balanced for any partition size. A node has four children, and its hash is the sum of its
/// leaves. The root is node 1, and the children of node n are 4n to 4n + 3.
///
/// # Cold storage
///
/// Repair must not download cold data that has not changed. Hashes of single SSTables cannot show that, because replicas
/// flush and compact differently. The last verification can: if all replicas report the same one, they all still have
/// the data that it covers, since a replica that loses rows forgets its verifications. Each page is then compared twice:
///
/// 1. A *screening* scan leaves out the verified data of old time windows (`ColdExclusion`), and nothing that is
///    unverified. Equal hashes therefore prove that the other replicas have the unverified data. That includes tombstones
///    and expired cells older than `gc_grace_seconds`: the argument above does not hold, as the data they shadow is unread.
/// 2. The rows that differ are compared again, as steps 2 to 4 describe, in all SSTables. Only this downloads anything. An
///    old tombstone is delivered only if it shadows something, so replicas do not pass it back and forth.
///
/// A spurious difference in the screening costs only a download. To avoid those, all replicas cut at the same timestamp,
/// the option's horizon, and not at the bounds of their SSTables. A replica with an unverified SSTable that reaches below
/// the horizon cuts only at those bounds.
///
/// Without a common verification there is no screening, and the segment is read in full, once: its range has gained a
/// replica, or a replica has lost rows or missed a `COMMIT`.
///
/// `PREPARE` asks the store for the size of each cold object in the ranges. If the store is unavailable, nothing is
/// verified. A missing or damaged object is reported as corruption, which [io.helenus.engine.maintenance.healing] repairs.
///
/// # Messages
///
/// The verb is `REPAIR`. A request begins with the operation (u8) and the session id (i64), which also seeds the hashes. `n` is
/// an unsigned LEB128; a list is an `n` and the items; a key is a list of bytes.
///
/// A *filter hash* is the Bloom filter hash of the changed partition at a token, or 0 if there are several or it is unknown. A
/// scan skips the SSTables whose filters lack it.
///
/// | operation | request | response |
/// |---|---|---|
/// | 0 `OPEN` | table id; list of host ids; list of (left, right: i64); u8 flags: 1 full, 4 only the fingerprint is needed, so damage is no error, 8 always; i64 age in ns from which a memtable is flushed | i64 each: clock in seconds, an unused value, fingerprint of the last verification or 0, bytes read; u8 1 if a list of changed tokens (i64) follows; a filter hash (i64) for each |
/// | 1 `SCAN` | i64 each: now in seconds, `gc_grace_seconds`, bytes per second or 0; u8 flags: 1 from the coordinator to itself, 2 screening, 4 filter hashes follow; list of (start key, end key); with flag 4, a filter hash (i64) for each | i64 root hash, i64 bytes read, key at which the page ends (empty if it is complete) |
/// | 2 `CHILDREN` | list of nodes (`n`) | for each the hashes of its first three children (i64); the fourth follows from the sum |
/// | 3 `ROWS` | list of (node, list of the coordinator's leaf hashes: i64) | for each a list of the indexes (`n`) of the hashes that the replica lacks, and a list of its other leaves (key; end key, empty for a row) |
/// | 4 `PREPARE` | u8 1 to fsync | u8 1 if the verification may be recorded |
/// | 5 `COMMIT` | u8: 0 nothing had changed, 1 incremental, 2 full | empty; ends the session |
/// | 6 `CLOSE` | | empty; ends the session |
@NullMarked
package io.helenus.engine.maintenance.repair.merkle;

import org.jspecify.annotations.NullMarked;
