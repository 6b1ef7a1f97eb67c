package io.helenus.tools.command.demo;

import io.helenus.shell.options.ShellExtension.ExtraCommand;
import io.helenus.tools.lib.cli.StartFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The shell commands `NODES`, `STOP` and `START`.
final class NodeCommands {
    private static final String ROW = "%-9s %-12s %-6s %-18s %s";
    private static final String HELP =
            """
            NODES            list the demo's nodes and their addresses
            STOP name...     shut down nodes or data centres: STOP asia1, STOP europe
            START name...    restart them with their data\
            """;

    private final DemoCluster cluster;
    private final List<String> names = new ArrayList<>(DemoCluster.DATA_CENTERS);

    NodeCommands(DemoCluster cluster) {
        this.cluster = cluster;
        cluster.nodes().forEach(node -> names.add(node.name()));
    }

    List<ExtraCommand> all() {
        return List.of(
                new ExtraCommand("NODES", HELP, List.of(), this::list),
                new ExtraCommand(
                        "STOP", HELP, names, (given, print) -> change(given, false, print)),
                new ExtraCommand(
                        "START", HELP, names, (given, print) -> change(given, true, print)));
    }

    private void list(List<String> arguments, Consumer<String> print) {
        if (!arguments.isEmpty()) {
            throw new IllegalArgumentException("NODES takes no arguments.");
        }
        print.accept(ROW.formatted("Node", "Data centre", "State", "CQL", "Web console"));
        for (DemoNode node : cluster.nodes()) {
            print.accept(
                    node.isRunning()
                            ? ROW.formatted(
                                    node.name(),
                                    node.dataCenter(),
                                    "up",
                                    node.cqlAddressText(),
                                    node.consoleUrl())
                            : ROW.formatted(node.name(), node.dataCenter(), "down", "", "")
                                    .strip());
        }
    }

    private void change(List<String> arguments, boolean starts, Consumer<String> print)
            throws InterruptedException {
        List<DemoNode> named = named(arguments);
        List<DemoNode> chosen = named.stream().filter(node -> node.isRunning() != starts).toList();
        if (chosen.isEmpty()) {
            print.accept("Already %s: %s.".formatted(starts ? "up" : "down", text(named)));
            return;
        }
        if (chosen.equals(cluster.running())) {
            throw new IllegalArgumentException(
                    "Cannot stop %s: the shell needs one running node. EXIT ends the demo."
                            .formatted(text(chosen)));
        }
        DemoNode before = cluster.coordinator();
        try {
            if (starts) {
                cluster.start(chosen);
            } else {
                cluster.stop(chosen);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot %s %s: %s"
                            .formatted(
                                    starts ? "start" : "stop", text(chosen), StartFailure.text(e)),
                    e);
        }
        print.accept(
                "%s %s. Nodes up: %s of %s."
                        .formatted(
                                starts ? "Started" : "Stopped",
                                text(chosen),
                                cluster.running().size(),
                                cluster.nodes().size()));
        DemoNode after = cluster.coordinator();
        if (!after.equals(before)) {
            print.accept("Web console of %s: %s".formatted(after.name(), after.consoleUrl()));
        }
    }

    private List<DemoNode> named(List<String> arguments) {
        List<String> wanted =
                arguments.stream()
                        .flatMap(word -> Stream.of(word.toLowerCase(Locale.ROOT).split(",")))
                        .filter(name -> !name.isEmpty())
                        .toList();
        String choices = "Name a data centre or a node: %s.".formatted(String.join(", ", names));
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException(choices);
        }
        for (String name : wanted) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException(
                        "Unknown name '%s'. %s".formatted(name, choices));
            }
        }
        return cluster.nodes().stream()
                .filter(node -> wanted.contains(node.name()) || wanted.contains(node.dataCenter()))
                .toList();
    }

    private static String text(List<DemoNode> nodes) {
        return nodes.stream().map(DemoNode::name).collect(Collectors.joining(", "));
    }
}
