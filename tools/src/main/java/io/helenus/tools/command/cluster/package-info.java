/// `helenus cluster`: runs a local cluster. Each node is a separate process on its own loopback address (127.0.0.1,
/// .2, .3 …) with the default ports: 9042 for CQL, 7000 for internode messages and 7199 for administration.
/// Single-threaded; the entry point is [io.helenus.tools.command.cluster.LocalCluster].
///
/// The directory of a cluster:
///
/// | file                         | content                                               |
/// |------------------------------|-------------------------------------------------------|
/// | `cluster.json`               | nodes, their locations and processes, seeds, settings |
/// | `cluster.lock`               | locked by the command that changes something          |
/// | `security/`                  | with `--secure`: see [io.helenus.tools.lib.security]      |
/// | `127.0.0.2/`                 | a node's own directory                                |
/// | `127.0.0.2/logs/helenus.log` | the node's log                                        |
/// | `127.0.0.2/logs/console.log` | what its process printed since its last start         |
///
/// `~/.helenus/cluster-directory` records the last directory used, which is the default for later commands. A
/// process is identified by its pid, its start time and the node directory on its command line, so a pid that
/// another program has reused is never signalled.
///
/// Where `setsid` is available, each node runs in its own session, so neither Ctrl-C nor closing the terminal
/// affects it.
@NullMarked
package io.helenus.tools.command.cluster;

import org.jspecify.annotations.NullMarked;
