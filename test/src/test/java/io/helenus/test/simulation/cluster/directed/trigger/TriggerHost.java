package io.helenus.test.simulation.cluster.directed.trigger;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.SimulatedProcess;
import io.helenus.test.simulation.machine.SystemCalls;
import io.helenus.tools.command.trigger.Endpoint;
import io.helenus.tools.command.trigger.TriggerEnvironment;
import io.helenus.tools.command.trigger.TriggerOptions;
import io.helenus.tools.command.trigger.TriggerRunner;
import io.helenus.tools.lib.cli.CommandFailure;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// A host that runs one `helenus trigger` at a time.
final class TriggerHost {
    private interface Action {
        void run(TriggerRunner runner) throws InterruptedException;
    }

    final Host host;
    private final Script script;
    private final Endpoint endpoint;
    private final List<String> arguments;
    private @Nullable SimulatedProcess process;
    private @Nullable Thread main;
    private String failure = "";

    TriggerHost(Script script, int number, Endpoint endpoint, List<String> arguments) {
        this.script = script;
        this.endpoint = endpoint;
        this.arguments = arguments;
        host = script.world.newHost("trigger-" + number, 200 + number);
    }

    void deliver() {
        start(runner -> runner.deliver(endpoint, host.name, null));
    }

    void redrive() {
        start(runner -> runner.redrive(endpoint, new PrintWriter(Writer.nullWriter())));
    }

    private void start(Action action) {
        SimulatedProcess started = host.newProcess();
        process = started;
        failure = "";
        main =
                started.start(
                        "main",
                        () -> {
                            try {
                                action.run(connect());
                            } catch (CommandFailure | DriverException e) {
                                failure = e.toString();
                                log("exits with " + failure);
                            } catch (InterruptedException _) {
                                log("exits after SIGTERM");
                            }
                            started.kill();
                        });
    }

    private TriggerRunner connect() {
        ThreadFactory threads = SystemCalls.factory(Thread.ofPlatform().name("trigger"));
        CqlSession session = SimulatedDriver.connect(script.chance.pick(script.nodes()), threads);
        TriggerOptions options =
                CommandLine.populateCommand(new TriggerOptions(), arguments.toArray(String[]::new));
        TriggerEnvironment environment =
                new TriggerEnvironment(
                        host::wallTime, script.world::now, script.chance.split(), threads);
        return new TriggerRunner(session, options, environment, "us-east-1", this::log);
    }

    private void log(String message) {
        script.scenario.events.add(host + ": " + message);
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    /// Why the last process has exited with code 1; otherwise empty.
    String failure() {
        return failure;
    }

    void kill() {
        process.kill();
    }

    void terminate() {
        main.interrupt();
    }

    void pause(long nanos) {
        process.pause(nanos);
    }
}
