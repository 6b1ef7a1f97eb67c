/// Object stores: a directory, or a bucket of an S3-compatible service, behind the interface [ObjectStore]. This
/// package knows keys and bytes; the backups, the archive and cold storage decide what they mean.
///
/// **Callers and threads.** Every method blocks, so only background threads and tools call a store. A store is
/// opened by the wiring, and only if `backup_location` is set.
@NullMarked
package io.helenus.engine.objectstore;

import org.jspecify.annotations.NullMarked;
