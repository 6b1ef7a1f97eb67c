package io.helenus.tools.command.nodetool;

import io.helenus.engine.server.admin.AdminCommand;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Runs a command that is described by an [AdminCommand].
final class RouteAction extends NodeAction {
    private final String method;
    private final String path;
    private final AdminCommand command;
    private final Map<String, PositionalParamSpec> parameters = new LinkedHashMap<>();

    RouteAction(String method, String path, AdminCommand command) {
        this.method = method;
        this.path = path;
        this.command = command;
    }

    /// Creates the command's syntax; called once.
    CommandSpec newSpec(String name, String... description) {
        CommandSpec syntax = CommandSpec.forAnnotatedObject(this).name(name);
        syntax.usageMessage().description(description);
        for (AdminCommand.Argument argument : command.arguments()) {
            boolean isList = argument.type() == List.class;
            PositionalParamSpec positional =
                    PositionalParamSpec.builder()
                            .index(parameters.size() + (isList ? "..*" : ""))
                            .arity((argument.isRequired() ? "1" : "0") + (isList ? "..*" : "..1"))
                            .required(argument.isRequired())
                            .type(argument.type())
                            .paramLabel(argument.label())
                            .description(argument.help().toArray(String[]::new))
                            .build();
            syntax.addPositional(positional);
            parameters.put(argument.parameter(), positional);
        }
        return syntax;
    }

    @Override
    Json.Members send(AdminClient node) throws AdminFailure {
        Json.Members body = Json.object();
        parameters.forEach((name, positional) -> {
            switch (positional.<Object>getValue()) {
                case null -> {}
                case List<?> _ -> body.putTexts(name, positional.stringValues());
                case Double real -> body.put(name, real.doubleValue());
                case Number whole -> body.put(name, whole.longValue());
                case Object text -> body.put(name, text.toString());
            }
        });
        return switch (method) {
            case "GET" -> node.get(path, query(body));
            case "DELETE" -> node.delete(path, body);
            default -> node.post(path, body);
        };
    }

    @Override
    void print(Json.Members response, PrintWriter out) {
        command.print(response, out);
    }

    @Override
    int exitCode(Json.Members response) {
        return command.exitCode(response);
    }
}
