package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/// One command: asks the node, then prints the answer, as Cassandra's nodetool does or as JSON.
abstract class NodeAction implements Callable<Integer> {
    @ParentCommand private NodeTool tool = new NodeTool();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    boolean help;

    /// @return the answer
    abstract Json.Members ask(AdminClient node) throws AdminFailure;

    /// Prints the answer; most commands have nothing to say when all went well.
    void print(Json.Members answer, PrintWriter out) {
        // Silence is success.
    }

    /// The exit code after an answer.
    int exitCode(Json.Members answer) {
        return 0;
    }

    /// What is wrong with the command line, to be thrown.
    ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    @Override
    public final Integer call() throws AdminFailure {
        Json.Members answer = ask(tool.client());
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(answer.prettyText());
        } else {
            print(escapedMembers(answer), out);
        }
        out.flush();
        return exitCode(answer);
    }

    /// Keys and names in a response may contain line breaks, which would forge lines of the output.
    private static Json.Members escapedMembers(Json.Members members) {
        Json.Members copy = Json.object();
        members.values()
                .forEach((name, value) -> copy.put(ControlCharacters.escape(name), escaped(value)));
        return copy;
    }

    private static Json escaped(Json value) {
        return switch (value) {
            case Json.Text(String text) -> new Json.Text(ControlCharacters.escape(text));
            case Json.Items(List<Json> items) ->
                    new Json.Items(items.stream().map(NodeAction::escaped).toList());
            case Json.Members members -> escapedMembers(members);
            default -> value;
        };
    }
}
