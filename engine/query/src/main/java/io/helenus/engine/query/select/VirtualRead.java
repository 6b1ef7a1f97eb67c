package io.helenus.engine.query.select;

import io.helenus.engine.schema.system.VirtualQuery;
import io.helenus.engine.schema.system.VirtualTable;

/// The source of one page of a virtual table.
///
/// @param paused the node's scans that have further pages
public record VirtualRead(
        VirtualTable table, VirtualQuery.Viewer viewer, PausedScans paused, long nowMicros) {}
