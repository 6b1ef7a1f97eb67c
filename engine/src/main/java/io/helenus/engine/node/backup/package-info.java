/// The wiring of what uses `backup_location`: threads, clocks and the environment for the object store, backups,
/// the archive and cold storage. Nothing here is loaded on a node without that setting.
@NullMarked
package io.helenus.engine.node.backup;

import org.jspecify.annotations.NullMarked;
