package io.helenus.engine.backup;

import io.helenus.engine.admin.AdminException;
import io.helenus.engine.admin.AdminRequest;
import io.helenus.engine.admin.AdminRoute;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The admin routes behind `helenus backup`.
public final class BackupRoutes {
    private static final String PATH = "/v1/backups";

    private final @Nullable BackupService service;

    /// @param service null without `backup_location`
    public BackupRoutes(@Nullable BackupService service) {
        this.service = service;
    }

    public List<AdminRoute> routes() {
        return List.of(
                new AdminRoute("GET", PATH, Set.of(), _ -> service().list()),
                AdminRoute.get(PATH + "/status", _ -> service().status()),
                AdminRoute.post(PATH, request -> service().create(name(request), false), "name"),
                AdminRoute.post(
                        PATH + "/verify",
                        request -> service().verify(name(request), request.flag("quick")),
                        "name",
                        "quick"),
                new AdminRoute(
                        "DELETE",
                        PATH,
                        Set.of("name", "force"),
                        request -> service().delete(name(request), request.flag("force"))));
    }

    private BackupService service() {
        if (service == null) {
            throw AdminException.conflict(
                    "The node has no backup_location; set it on all nodes, and restart them");
        }
        return service;
    }

    private static String name(AdminRequest request) {
        try {
            return BackupHeader.checkedName(request.requiredText("name"));
        } catch (IllegalArgumentException e) {
            AdminException invalid = AdminException.invalid(String.valueOf(e.getMessage()));
            invalid.initCause(e);
            throw invalid;
        }
    }
}
