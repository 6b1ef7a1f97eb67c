package io.helenus.tools.command.bench;

import io.helenus.tools.command.bench.profile.Profile;
import io.helenus.tools.command.bench.profile.ProfileWorkloads;
import io.helenus.tools.command.bench.workload.BenchKeyspace;
import io.helenus.tools.command.bench.workload.StandardWorkload;
import io.helenus.tools.command.bench.workload.Workload;
import io.helenus.tools.lib.cli.CommandFailure;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The workloads that a command line can name: the standard ones, or those of its profile.
final class WorkloadCatalog {
    private final DataOptions data;
    private final @Nullable Profile profile;

    /// @throws CommandFailure if the profile is invalid
    WorkloadCatalog(DataOptions data) {
        this.data = data;
        Profile read = data.profile == null ? null : Profile.read(data.profile);
        profile =
                read == null || data.partitions == null
                        ? read
                        : read.withPartitions(data.partitions);
    }

    List<String> names() {
        return profile != null
                ? profile.workloads()
                : Stream.of(StandardWorkload.values()).map(StandardWorkload::text).toList();
    }

    /// The options that only some workloads read.
    Set<String> specificOptions() {
        Set<String> options = new TreeSet<>(data.values().keySet());
        options.addAll(LoadOptions.TIMED);
        options.add("--table-options");
        return options;
    }

    /// Those of [#specificOptions] that a workload reads.
    Set<String> optionsOf(String name) {
        Set<String> options = new HashSet<>();
        if (profile == null) {
            options.addAll(standard(name).dataOptions());
            options.add("--table-options");
        } else {
            options.addAll(
                    name.equals("load")
                            ? Set.of("--partitions")
                            : Set.of("--partitions", "--distribution"));
        }
        if (!name.equals("load")
                && !(profile == null && standard(name) == StandardWorkload.VERIFY)) {
            options.addAll(LoadOptions.TIMED);
        }
        return options;
    }

    /// The data of a workload, for its result.
    Map<String, String> settingsOf(String name) {
        Map<String, String> settings = new LinkedHashMap<>();
        Set<String> options = optionsOf(name);
        data.values()
                .forEach((option, value) -> {
                    if (options.contains(option)) {
                        settings.put(option.substring("--".length()), value);
                    }
                });
        if (profile != null) {
            settings.put("profile", String.valueOf(data.profile));
            settings.put("partitions", Long.toString(profile.partitions()));
            settings.put("rows-per-partition", Integer.toString(profile.rowsPerPartition()));
        } else if (data.tableOptions != null) {
            settings.put("table-options", data.tableOptions);
        }
        settings.put("checked", Boolean.toString(!data.skipsChecks));
        return settings;
    }

    /// Creates a profile's schema at once, and a standard table with its workload.
    Function<String, Workload> open(BenchKeyspace keyspace, Consumer<String> warnings) {
        if (profile == null) {
            return name -> standard(name).create(keyspace, data.shape());
        }
        ProfileWorkloads workloads =
                new ProfileWorkloads(keyspace, profile, !data.skipsChecks, warnings);
        return name -> workloads.create(name, data.distribution);
    }

    private static StandardWorkload standard(String name) {
        return StandardWorkload.named(name).orElseThrow();
    }
}
