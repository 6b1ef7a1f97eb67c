/// Disks in memory, behind `java.nio.file`. Each is mounted at `/simulated/NAME`.
///
/// | class | role |
/// |---|---|
/// | `Disk` | the tree of files, its latency and its faults |
/// | `DiskOperation` | the kinds of system call, by which `Disk.setFailing` selects those that fail |
/// | `Inode` | a directory, or a file's current and fsynced content |
/// | `SimulatedFileSystem`, `DiskChannel`, `DiskStore` | the JDK's interfaces to them |
/// | `ChannelMetadataFiles` | the metadata directory, without `RandomAccessFile` |
///
/// A power loss keeps what was fsynced or is older than 30 s. Of a file's other writes it keeps any pages or
/// sectors. Creations, renames and deletions are journaled as in ext4: a prefix survives, and the fsync of any directory commits
/// all. The pages of a failed fsync are readable until the power loss, and reach the device only if they are written again.
@NullMarked
package io.helenus.test.simulation.machine.disk;

import org.jspecify.annotations.NullMarked;
