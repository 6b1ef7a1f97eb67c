package io.helenus.engine.server.admin.routes;

import io.helenus.engine.query.guardrails.GuardrailLimits;
import io.helenus.engine.query.guardrails.Guardrails;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.util.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// Shows and changes the node's guardrails. The parameters of a change are the settings' names.
///
/// @param parser reads settings, and throws an [IllegalArgumentException] if they are invalid
public record GuardrailRoutes(
        Guardrails guardrails, Function<Map<String, String>, GuardrailLimits> parser) {
    private static final String PATH = "/v1/guardrails";

    public List<AdminRoute> routes() {
        String[] names = guardrails.limits().settings().keySet().toArray(String[]::new);
        return List.of(
                AdminRoute.get(PATH, "The guardrail settings.", _ -> settings()),
                AdminRoute.change("POST", PATH, "Change guardrail settings.", this::change, names));
    }

    private Json settings() {
        Json.Members settings = Json.object();
        new TreeMap<>(guardrails.limits().settings()).forEach(settings::put);
        return settings;
    }

    private Json change(AdminRequest request) {
        guardrails.update(current -> {
            Map<String, String> settings = new HashMap<>(current.settings());
            settings.replaceAll((name, value) -> request.text(name).orElse(value));
            try {
                return parser.apply(settings);
            } catch (IllegalArgumentException e) {
                throw AdminException.invalid(String.valueOf(e.getMessage()));
            }
        });
        return settings();
    }
}
