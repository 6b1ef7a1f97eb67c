/// Object stores: a directory, or a bucket of an S3-compatible service, behind the interface [ObjectStore]. This
/// package knows keys and bytes; the backups, the archive and cold storage decide what they mean.
///
/// **Callers and threads.** Every method blocks, so only background threads and tools call a store. A store is
/// opened by the wiring, and only if `backup_location` is set.
///
/// # Requests to a bucket
///
/// | class | job |
/// |---|---|
/// | `AwsEnvironment` | chooses the URL, region, `HttpRoute` and `CredentialSource`; contacts nothing |
/// | `CredentialCache`, `SdkCredentials` | obtain and refresh temporary credentials, on the thread of a request |
/// | `S3Client`, `S3Signer`, `HttpTransport` | retry a request; sign it; send one attempt |
/// | `S3ObjectLock` | extends the retention of an object that is used again |
///
/// # The marker of a directory
///
/// The file `.helenus-location` holds one word, the id of the location. `GuardedStore` fails every request while the
/// marker is missing or different; [io.helenus.engine.backup.location] decides when a node creates it.
///
/// # Conditional writes
///
/// Before its first conditional write, `S3Store` writes `probes/RANDOM` and tries to replace it with `If-None-Match: *`.
/// If the service does not refuse that with status 412, writers exclude each other with `ClaimedWrites`:
///
/// 1. Write the empty object `claims/HASH OF THE KEY/RANDOM`, then list that folder.
/// 2. If the key exists, stop. If the listing has no other claim, write the object.
/// 3. Otherwise repeat; a writer that has seen a lower claim withdraws its own meanwhile.
/// 4. Delete the claim. If the store refuses, overwrite it with one byte: only an empty object is a claim.
///
/// Of two writers, at least one lists the other's claim, provided that listings are strongly consistent, as garbage
/// collection also requires. A writer that does not find its own claim fails. A claim that is 15 minutes old by the
/// store's clock is ignored, as that of a writer that has crashed.
@NullMarked
package io.helenus.engine.storage.objectstore;

import org.jspecify.annotations.NullMarked;
