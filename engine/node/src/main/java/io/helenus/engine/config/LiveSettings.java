package io.helenus.engine.config;

import io.helenus.engine.cluster.settings.ClusterSettings;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.SettingOverrides;
import io.helenus.engine.util.metrics.LogText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Owns the values of a node's settings that are in force: the configured ones, under the cluster's, under this node's
/// overrides. Every change goes through it to the component that has [bound][#bind] the setting.
///
/// A cluster value that the node cannot apply never fails the node: it is skipped, and reported as a problem. Any thread.
/// Reads take no lock; changes may block, so event loops make none.
public final class LiveSettings implements SettingOverrides {
    private static final Logger LOG = LoggerFactory.getLogger(LiveSettings.class);
    private static final int LOGGED_CHARS_MAX = 300;

    /// Puts the values of a group of settings into effect. If it throws, it must have changed nothing.
    @FunctionalInterface
    public interface Applier {
        void apply(Settings settings) throws IOException;
    }

    /// A change of the value in force.
    public record Change(String name, String before, String after, SettingSource source) {}

    /// A setting as operators see it.
    ///
    /// @param value redacted if its type could hold a secret
    /// @param problem why the node does not use the value that it should; null if it does
    public record Status(
            String name,
            String value,
            SettingSource source,
            boolean isMutable,
            boolean isPerNode,
            @Nullable String problem) {}

    private record State(Settings settings, Map<String, String> problems) {}

    private static final class Binding {
        final List<? extends Setting<?>> settings;
        final Applier applier;
        Settings applied;

        Binding(List<? extends Setting<?>> settings, Applier applier, Settings applied) {
            this.settings = settings;
            this.applier = applier;
            this.applied = applied;
        }
    }

    private final Settings configured;
    private final boolean ignoresCluster;
    private final List<Consumer<Change>> listeners = new CopyOnWriteArrayList<>();
    private volatile State state;

    // Guarded by this.
    private final List<Binding> bindings = new ArrayList<>();
    private Map<String, String> overrides = new TreeMap<>();
    private volatile ClusterSettings cluster = ClusterSettings.NONE; // also read without the lock
    private boolean isClosed;

    public LiveSettings(Settings configured, boolean ignoresCluster) {
        this.configured = configured;
        this.ignoresCluster = ignoresCluster;
        state = new State(configured, Map.of());
    }

    /// An immutable snapshot of the values in force.
    public Settings current() {
        return state.settings();
    }

    /// The cluster settings that this node does not apply, each with the reason.
    public Map<String, String> problems() {
        return Collections.unmodifiableMap(state.problems());
    }

    /// All settings, in the order of the settings file.
    public List<Status> statuses() {
        State now = state;
        SettingValues values = now.settings().values();
        List<Status> all = new ArrayList<>();
        for (Setting<?> setting : Setting.all()) {
            boolean isMutable = SettingScope.isMutable(setting.name());
            boolean isShown = isMutable && !setting.equals(Setting.BACKUP.location);
            all.add(
                    new Status(
                            setting.name(),
                            isShown || !values.isGiven(setting)
                                    ? values.text(setting)
                                    : RedactedSettings.configured(setting, values),
                            values.source(setting),
                            isMutable,
                            SettingScope.isPerNode(setting, values),
                            now.problems().get(setting.name())));
        }
        return all;
    }

    /// The listener receives each later change once it is in force, on the thread that made it. It must not block.
    public void addListener(Consumer<Change> listener) {
        listeners.add(listener);
    }

    /// Registers the component that uses some settings, and that was created with their configured values. The applier
    /// runs at once if other values are in force.
    public synchronized void bind(List<? extends Setting<?>> settings, Applier applier) {
        assert settings.stream().map(Setting::name).allMatch(SettingScope::isMutable);
        bindings.add(new Binding(settings, applier, configured));
        if (!cluster.entries().isEmpty() || !overrides.isEmpty()) {
            update(Set.of());
        }
    }

    public <T> void bind(Setting<T> setting, Consumer<T> applier) {
        bind(List.of(setting), settings -> applier.accept(settings.get(setting)));
    }

    /// Whether a component has bound the setting; for tests.
    public synchronized boolean isBound(String name) {
        Setting<?> setting = Setting.named(name);
        return bindings.stream().anyMatch(binding -> binding.settings.contains(setting));
    }

    /// Takes the cluster's latest settings. An `ALTER SYSTEM` ends this node's override of its setting.
    public void follow(ClusterSettings latest) {
        // Other changes of the metadata must not wait for an override that blocks on the disk.
        if (!latest.equals(cluster)) {
            adopt(latest);
        }
    }

    private synchronized void adopt(ClusterSettings latest) {
        if (isClosed) {
            return;
        }
        if (!ignoresCluster) {
            overrides.keySet().removeIf(name -> latest.epochOf(name) != cluster.epochOf(name));
        }
        cluster = latest;
        update(Set.of());
    }

    @Override
    public synchronized void override(Map<String, String> texts) {
        if (isClosed) {
            throw AdminException.conflict("The node is shutting down");
        }
        SettingValues values = current().values().copy();
        List<String> problems = new ArrayList<>();
        new TreeMap<>(texts)
                .forEach((name, text) -> {
                    String problem = put(values, name, text, SettingSource.NODE);
                    if (problem != null) {
                        problems.add(problem);
                    }
                });
        if (problems.isEmpty()) {
            problems.addAll(SettingConflicts.involving(texts.keySet(), values));
        }
        if (!problems.isEmpty()) {
            throw AdminException.invalid(String.join("; ", problems));
        }

        Map<String, String> before = new TreeMap<>(overrides);
        overrides.putAll(texts);
        String failure = update(texts.keySet());
        if (failure != null) {
            overrides = before;
            update(Set.of());
            throw new AdminException(AdminException.Reason.FAILED, failure);
        }
    }

    /// Validates an `ALTER SYSTEM` against this node's configuration and the cluster's other settings. A reset is never
    /// refused for its effect.
    ///
    /// @param text null for a reset
    /// @return the value in its canonical form
    /// @throws IllegalArgumentException if the change is invalid
    public @Nullable String validate(String name, @Nullable String text, ClusterSettings others) {
        if (text == null) {
            // A later release may have stored a name that this one does not know.
            if (!SettingScope.isMutable(name) && !others.entries().containsKey(name)) {
                throw new IllegalArgumentException(immutable(name));
            }
            return null;
        }
        SettingValues values = configured.values().copy();
        others.values().forEach((other, value) -> put(values, other, value, SettingSource.CLUSTER));
        String problem = put(values, name, text, SettingSource.CLUSTER);
        List<String> problems =
                problem == null
                        ? SettingConflicts.involving(Set.of(name), values)
                        : List.of(problem);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        return values.text(Objects.requireNonNull(Setting.named(name)));
    }

    /// Stops changing the components, which are about to close.
    public synchronized void close() {
        isClosed = true;
    }

    /// @param forced settings to apply even if their values stay the same
    /// @return why one of these could not be applied; null if all were
    private @Nullable String update(Set<String> forced) {
        Map<String, String> problems = new TreeMap<>();
        SettingValues values = resolve(problems);
        String failure = null;
        for (Binding binding : bindings) {
            Settings wanted = configured.with(values);
            List<? extends Setting<?>> changed =
                    binding.settings.stream()
                            .filter(each -> !wanted.get(each).equals(binding.applied.get(each)))
                            .toList();
            boolean isForced =
                    binding.settings.stream().anyMatch(each -> forced.contains(each.name()));
            try {
                if (isForced || !changed.isEmpty()) {
                    binding.applier.apply(wanted);
                }
                binding.applied = wanted;
            } catch (IOException | RuntimeException e) {
                String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
                values = values.copy();
                for (Setting<?> setting : changed) {
                    values.copyFrom(binding.applied.values(), setting);
                    problems.put(setting.name(), reason);
                }
                failure = isForced ? reason : failure;
            }
        }
        publish(new State(configured.with(values), problems));
        return failure;
    }

    /// Conflicts are not checked here: a warning threshold above its failure threshold only means that no warning is given.
    private SettingValues resolve(Map<String, String> problems) {
        SettingValues values = configured.values().copy();
        cluster.values()
                .forEach((name, text) -> {
                    String problem =
                            ignoresCluster
                                    ? "ignore_cluster_settings is true"
                                    : put(values, name, text, SettingSource.CLUSTER);
                    if (problem != null) {
                        problems.put(name, problem);
                    }
                });
        overrides.forEach((name, text) -> put(values, name, text, SettingSource.NODE));
        return values;
    }

    private void publish(State next) {
        State before = state;
        state = next;
        next.problems()
                .forEach((name, problem) -> {
                    if (!problem.equals(before.problems().get(name))) {
                        LOG.warn("This node does not apply the new value of {}: {}", name, problem);
                    }
                });
        SettingValues was = before.settings().values();
        SettingValues is = next.settings().values();
        for (Setting<?> setting : Setting.all()) {
            if (SettingScope.isMutable(setting.name())
                    && !was.get(setting).equals(is.get(setting))) {
                announce(
                        new Change(
                                setting.name(),
                                was.text(setting),
                                is.text(setting),
                                is.source(setting)));
            }
        }
    }

    private void announce(Change change) {
        LOG.info(
                "Setting {} changed from '{}' to '{}' (source: {})",
                change.name(),
                LogText.line(change.before(), LOGGED_CHARS_MAX),
                LogText.line(change.after(), LOGGED_CHARS_MAX),
                change.source().text());
        for (Consumer<Change> listener : listeners) {
            try {
                listener.accept(change);
            } catch (RuntimeException e) {
                LOG.error("A listener for setting changes failed", e);
            }
        }
    }

    /// @return why the value was not stored; null if it was
    private @Nullable String put(
            SettingValues values, String name, String text, SettingSource source) {
        Setting<?> setting = Setting.named(name);
        if (setting == null || !setting.name().equals(name) || !SettingScope.isMutable(name)) {
            return immutable(name);
        }
        SettingValues parsed = new SettingValues(values.machine());
        try {
            parsed.put(setting, text, source);
        } catch (InvalidValueException e) {
            return "%s is '%s', must be %s".formatted(name, text, e.wanted());
        }
        values.copyFrom(parsed, setting);
        return null;
    }

    private static String immutable(String name) {
        Setting<?> setting = Setting.named(name);
        if (setting != null) {
            return "%s cannot change at run time; change it in helenus.yaml and restart the nodes"
                    .formatted(setting.name());
        }
        return "unknown setting '%s'%s"
                .formatted(
                        name,
                        NearestName.of(name).map("; did you mean '%s'?"::formatted).orElse(""));
    }
}
