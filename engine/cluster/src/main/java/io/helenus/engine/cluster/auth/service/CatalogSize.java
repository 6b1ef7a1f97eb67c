package io.helenus.engine.cluster.auth.service;

import io.helenus.engine.cluster.RoleCodec;
import io.helenus.engine.cluster.auth.RoleCatalog;

/// Computes [RoleCodec#size] by encoding only the entries that have changed since the previous call. Any thread.
final class CatalogSize {
    private RoleCatalog last = RoleCatalog.EMPTY;
    private int bytes = RoleCodec.size(last);

    synchronized int of(RoleCatalog catalog) {
        bytes += RoleCodec.size(catalog.notIn(last)) - RoleCodec.size(last.notIn(catalog));
        last = catalog;
        return bytes;
    }
}
