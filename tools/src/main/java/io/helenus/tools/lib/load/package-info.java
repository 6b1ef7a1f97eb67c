/// Streams SSTables to every natural and pending replica of their rows, for `helenus bulk load` and `bulk import`.
/// [io.helenus.tools.lib.load.SSTableLoader] is the entry point; the protocol is in [io.helenus.engine.server.bulkload].
///
/// # A load
///
/// 1. The contact node supplies the table's schema and the replica map: the token ranges of each node.
/// 2. For one source file at a time, the loader writes one temporary SSTable for each distinct set of ranges and
///    streams it to the nodes with those ranges, in parallel. A node that owns the whole file gets the file itself.
///    The same file and ranges always give the same bytes, so a node recognizes what an earlier run has sent.
/// 3. A replica that fails is left out of the remaining files. The other replicas are still loaded.
/// 4. The loader requests the replica map again from every node that it has used and takes the highest epoch. If that
///    map assigns ranges that have not been delivered, another round sends them.
///
/// Step 4 makes a concurrent bootstrap, decommission or replication change safe. A node applies a change before it
/// streams data for it. So either a node reports the change here, and the loader sends the rows to the new replica, or
/// the node streams later, when it already has the rows.
///
/// # Threads
///
/// The calling thread drives the load and blocks. A pool of at most 32 threads splits and sends; at most one thread per
/// processor splits at a time. Temporary disk space is at most one source file per replica.
@NullMarked
package io.helenus.tools.lib.load;

import org.jspecify.annotations.NullMarked;
