package io.helenus.tools.command.backup;

import io.helenus.engine.backup.restore.cluster.RestoreSelection;
import io.helenus.engine.storage.encryption.Keyring;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The command line of a restore, except for its source and the connection.
///
/// @param undropped the columns that [ColumnUndrop] brings back
/// @param ignored a port of 0 means any
/// @param rate in bytes per second; 0 for no limit
record RestoreOptions(
        RestoreSelection selection,
        AccessRestore.Mode access,
        boolean merge,
        boolean resume,
        boolean acceptsLoss,
        Set<String> undropped,
        List<InetSocketAddress> ignored,
        long rate,
        Path work,
        Keyring keys) {}
