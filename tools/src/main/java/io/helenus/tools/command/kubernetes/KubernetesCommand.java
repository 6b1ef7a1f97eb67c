package io.helenus.tools.command.kubernetes;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.cli.ArgumentParser;
import io.helenus.tools.lib.cli.ArgumentParser.Option;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The command line of `helenus kubernetes`.
public final class KubernetesCommand implements Command {
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final ArgumentParser PARSER =
            new ArgumentParser(
                    "kubernetes",
                    """
                    Runs a step of the Helm chart's upgrade, in a job of the chart. The step 'prepare' refuses to
                    drop nodes that own data, and expands volumes. 'rollout' replaces outdated pods one at a time.
                    Both first refuse a change of access that would cause an outage, and generate the credentials.\
                    """,
                    List.of(
                            new Option("--release", "NAME", "The Helm release."),
                            new Option(
                                    "--credentials",
                                    "DIR",
                                    "The service account's token, ca.crt and namespace."),
                            new Option("--access", "VALUE", "The chart's value of that name."),
                            new Option(
                                    "--settings", "JSON", "The new settings that affect access."),
                            new Option(
                                    "--secret", "NAME", "Generate this secret unless it exists."),
                            new Option(
                                    "--pods",
                                    "NAME,NAME",
                                    "For prepare: all pods after the upgrade."),
                            new Option(
                                    "--volume-size",
                                    "SIZE",
                                    "For prepare: the size of their volumes."),
                            new Option("--job", "NAME", "For rollout: the job that runs it.")),
                    List.of("STEP"));

    @Override
    public int run(List<String> arguments, Context context)
            throws UsageException, InterruptedException {
        Parsed parsed = PARSER.parse(arguments);
        if (parsed.help()) {
            context.out().print(PARSER.help());
            return DONE;
        }
        Path credentials = Path.of(required(parsed, "--credentials"));
        String host = context.variables().get("KUBERNETES_SERVICE_HOST");
        String port = context.variables().get("KUBERNETES_SERVICE_PORT");
        if (host == null || port == null) {
            throw new UsageException(
                    "this command runs in a pod: KUBERNETES_SERVICE_HOST and _PORT are not set");
        }
        Consumer<String> log =
                line -> {
                    context.out().println(line);
                    context.out().flush();
                };
        try (InClusterApi api = new InClusterApi(host, port, credentials)) {
            HelmRelease release = new HelmRelease(api, required(parsed, "--release"));
            Access.of(required(parsed, "--access"), required(parsed, "--settings"))
                    .requireCompatible(release.pods());
            Optional<String> secret = parsed.value("--secret");
            if (secret.isPresent()) {
                new GeneratedSecret(release, secret.get(), new SecureRandom()).createIfAbsent(log);
            }
            switch (parsed.operands().getFirst()) {
                case "prepare" -> {
                    List<String> pods = List.of(required(parsed, "--pods").split(","));
                    new UpgradePreparation(release, pods, required(parsed, "--volume-size"), log)
                            .run();
                }
                case "rollout" -> roll(release, required(parsed, "--job"), log);
                default -> throw new UsageException("the steps are 'prepare' and 'rollout'");
            }
            return DONE;
        } catch (IOException e) {
            context.err().println("helenus kubernetes: " + e.getMessage());
            return FAILED;
        }
    }

    /// Has no deadline, because a pod may stream for hours. The next upgrade or rollback deletes the job.
    private static void roll(HelmRelease release, String job, Consumer<String> log)
            throws IOException, InterruptedException {
        Json.Members metadata = release.api().send("GET", "jobs/" + job, null).object("metadata");
        Rollout rollout = new Rollout(release, Instant.parse(metadata.text("creationTimestamp")));
        String logged = "";
        for (Optional<String> status = step(rollout); status.isPresent(); status = step(rollout)) {
            if (!status.get().equals(logged)) {
                logged = status.get();
                log.accept(logged);
            }
            Thread.sleep(POLL);
        }
        log.accept("All pods are up to date and ready");
    }

    private static Optional<String> step(Rollout rollout) throws InterruptedException {
        try {
            return rollout.step();
        } catch (IOException e) {
            return Optional.of(e.getMessage() + "; retrying");
        }
    }

    private static String required(Parsed parsed, String option) throws UsageException {
        return parsed.value(option).orElseThrow(() -> new UsageException(option + " is required"));
    }
}
