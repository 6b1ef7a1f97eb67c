package io.helenus.tools.command.backup;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.IOException;

/// The backups of a location. The results are those of the admin routes.
interface Backups {
    Json.Members list() throws IOException, AdminFailure;

    Json.Members verify(String name, boolean isQuick) throws IOException, AdminFailure;

    Json.Members delete(String name, boolean evenIfIncomplete) throws IOException, AdminFailure;

    /// The progress of a running [#verify], for another thread; an empty object if it is unknown.
    Json.Members verifyProgress(String name);
}
