package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.AddMember;
import io.helenus.engine.cluster.ClusterTransformation.CancelLeave;
import io.helenus.engine.cluster.ClusterTransformation.ChangeSchema;
import io.helenus.engine.cluster.ClusterTransformation.FinishJoin;
import io.helenus.engine.cluster.ClusterTransformation.PlaceRows;
import io.helenus.engine.cluster.ClusterTransformation.RaiseFeatureLevel;
import io.helenus.engine.cluster.ClusterTransformation.Register;
import io.helenus.engine.cluster.ClusterTransformation.Relocate;
import io.helenus.engine.cluster.ClusterTransformation.Remove;
import io.helenus.engine.cluster.ClusterTransformation.RemoveMember;
import io.helenus.engine.cluster.ClusterTransformation.StartLeave;
import io.helenus.engine.cluster.ClusterTransformation.TakeOver;
import io.helenus.engine.cluster.ClusterTransformation.Update;
import io.helenus.engine.cluster.auth.PagingKey;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.settings.ClusterSettings;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaCodec;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.StoredSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Serialises cluster states and transformations; the package documents the format. Stateless; any thread.
public final class ClusterCodec {
    public static final int NAME_BYTES_MAX = 256;
    public static final int NODES_MAX = 4096;
    public static final int TOKENS_MAX = 1 << 18; // of all nodes
    public static final int MEMBERS_MAX = 63;
    public static final int TRANSFORMATION_BYTES_MAX = 16 << 20;
    public static final int SCHEMA_BYTES_MAX = 64 << 20;

    /// What an entry takes beside its transformation.
    public static final int ENTRY_HEADER_BYTES = 8 + 16 + 16 + 4;

    private static final int FORMAT = 1; // of transformations
    private static final int JOBS_STATE_FORMAT = 9;
    private static final int SETTINGS_STATE_FORMAT = 8;
    private static final int OBLIGATIONS_STATE_FORMAT = 7;
    private static final int KEYS_STATE_FORMAT = 6;
    private static final int STATE_FORMAT = 5;
    private static final int LEVEL_THREE_STATE_FORMAT = 4;
    private static final int LEVEL_TWO_STATE_FORMAT = 3;
    private static final int INITIAL_STATE_FORMAT = 2; // written at the initial feature level
    static final int REGISTER = 2;
    static final int START_LEAVE = 4;
    private static final int RAISE_FEATURE_LEVEL = 13;
    private static final int CHANGE_SETTING = 35;
    private static final int CHANGE_JOBS = 40;
    private static final int SETTING_BYTES_MIN = 2 + 1 + 8;
    private static final int UUID_BYTES = 16;
    private static final int KEYSPACES_MAX = 1 << 16;
    private static final int RELOCATION_BYTES_MIN = 2 + 1 + 4;
    private static final int NODE_BYTES_MIN = UUID_BYTES + 7 + 7 + 3 + 3 + 1 + 2 + 4 + 8;

    private ClusterCodec() {}

    static void requireShort(String what, String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > NAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "The name of a %s has %s bytes, the limit is %s: %s"
                            .formatted(what, bytes, NAME_BYTES_MAX, text));
        }
    }

    public static byte[] encode(ClusterTransformation transformation) {
        return write(new ClusterOutput().u8(FORMAT), transformation).toBytes();
    }

    static ClusterOutput write(ClusterOutput out, ClusterTransformation transformation) {
        switch (transformation) {
            case ChangeSchema(var change) -> out.u8(1).bytes(SchemaCodec.encode(change));
            case Register(ClusterNode node) -> out.u8(REGISTER).node(node);
            case FinishJoin(UUID hostId) -> out.u8(3).uuid(hostId);
            case StartLeave(UUID hostId) -> out.u8(START_LEAVE).uuid(hostId);
            case Remove(UUID hostId) -> out.u8(5).uuid(hostId);
            case Update(UUID hostId, var endpoint, var nativeEndpoint, String release) ->
                    out.u8(6)
                            .uuid(hostId)
                            .endpoint(endpoint)
                            .endpoint(nativeEndpoint)
                            .text(release);
            case AddMember(UUID hostId) -> out.u8(7).uuid(hostId);
            case RemoveMember(UUID hostId) -> out.u8(8).uuid(hostId);
            case PlaceRows() -> out.u8(9);
            case TakeOver(UUID hostId) -> out.u8(10).uuid(hostId);
            case Relocate(String keyspace) -> out.u8(11).text(keyspace);
            case CancelLeave(UUID hostId) -> out.u8(12).uuid(hostId);
            case RaiseFeatureLevel(int level) -> out.u8(RAISE_FEATURE_LEVEL).i64(level);
            case ClusterTransformation.ChangeRoles(var changes) ->
                    RoleCodec.write(out.u8(24), changes);
            case ClusterTransformation.CreateWithGrants(var change, var grants) ->
                    RoleCodec.write(out.u8(25).bytes(SchemaCodec.encode(change)), grants);
            case ClusterTransformation.ChangeSetting(var name, var value) ->
                    settingValue(out.u8(CHANGE_SETTING).text(name), value);
            case ClusterTransformation.ChangeJobs(var stored, var removed) ->
                    jobs(out.u8(CHANGE_JOBS), stored).list(removed, ClusterOutput::text);
            case ClusterTransformation.Operation change -> TopologyCodec.write(out, change);
            case ClusterTransformation.Scaling change -> TopologyCodec.write(out, change);
            case ClusterTransformation.HandoverChange change -> HandoverCodec.write(out, change);
        }
        return out;
    }

    /// @param before the schema that it will be applied to: it knows the user types
    /// @throws ClusterFormatException if the bytes are no transformation that this release knows
    public static ClusterTransformation decode(ByteBuffer bytes, Schema before) {
        ClusterInput in = new ClusterInput(bytes);
        int _ = in.format(FORMAT);
        ClusterTransformation result = read(in, in.u8("the kind"), before);
        in.expectEnd();
        return result;
    }

    private static ClusterTransformation read(ClusterInput in, int kind, Schema before) {
        if (kind >= HandoverCodec.IN_STEPS && kind <= HandoverCodec.TAKE_BACK) {
            return HandoverCodec.read(in, kind, start -> read(in, start, before));
        }
        return switch (kind) {
            case 1 -> schemaChange(in, before);
            case REGISTER -> register(in);
            case 3 -> new FinishJoin(in.uuid("a host id"));
            case START_LEAVE -> new StartLeave(in.uuid("a host id"));
            case 5 -> new Remove(in.uuid("a host id"));
            case 6 ->
                    new Update(
                            in.uuid("a host id"),
                            in.endpoint("an address"),
                            in.endpoint("an address for clients"),
                            in.text("a release", NAME_BYTES_MAX));
            case 7 -> new AddMember(in.uuid("a host id"));
            case 8 -> new RemoveMember(in.uuid("a host id"));
            case 9 -> new PlaceRows();
            case 10 -> new TakeOver(in.uuid("a host id"));
            case 11 -> new Relocate(in.text("a keyspace", NAME_BYTES_MAX));
            case 12 -> new CancelLeave(in.uuid("a host id"));
            case RAISE_FEATURE_LEVEL -> new RaiseFeatureLevel(featureLevel(in));
            case 24 -> new ClusterTransformation.ChangeRoles(RoleCodec.readChanges(in));
            case 25 ->
                    new ClusterTransformation.CreateWithGrants(
                            schemaChange(in, before).change(), RoleCodec.readChanges(in));
            case CHANGE_SETTING ->
                    new ClusterTransformation.ChangeSetting(
                            in.text("a setting", NAME_BYTES_MAX), settingValue(in));
            case CHANGE_JOBS ->
                    new ClusterTransformation.ChangeJobs(
                            jobs(in),
                            in.list(
                                    "jobs",
                                    Automation.JOBS_MAX,
                                    2,
                                    () -> in.text("a job's id", NAME_BYTES_MAX)));
            default -> TopologyCodec.read(in, kind);
        };
    }

    /// The feature level that an entry raises the cluster to; the initial one for all other entries.
    public static int raisedFeatureLevel(LogEntry entry) {
        ByteBuffer bytes = entry.transformation();
        boolean raises = bytes.remaining() == 2 + Long.BYTES && bytes.get(1) == RAISE_FEATURE_LEVEL;
        return raises ? (int) bytes.getLong(2) : FeatureLevel.INITIAL;
    }

    private static int featureLevel(ClusterInput in) {
        long level = in.i64("a feature level");
        if (level <= FeatureLevel.INITIAL || level > Short.MAX_VALUE) {
            throw in.wrong("ends a feature level that is " + level);
        }
        if (level > FeatureLevel.CURRENT) {
            NewerVersionException newer =
                    new NewerVersionException(
                            "The cluster's feature level", (int) level, FeatureLevel.CURRENT);
            throw new ClusterFormatException(
                    0, "begins metadata for a newer release: " + newer.getMessage(), newer);
        }
        return (int) level;
    }

    private static ClusterTransformation register(ClusterInput in) {
        ClusterNode node = in.node();
        if (node.state() != NodeState.JOINING) {
            throw in.wrong("ends a node to register that is " + node.state());
        }
        return new Register(node);
    }

    private static ChangeSchema schemaChange(ClusterInput in, Schema before) {
        ByteBuffer bytes = in.bytes("a change of the schema", TRANSFORMATION_BYTES_MAX);
        try {
            return new ChangeSchema(SchemaCodec.decode(bytes, before));
        } catch (RuntimeException e) { // whatever the model makes of bytes that anybody may send
            throw new ClusterFormatException(
                    0, "begins a change of the schema: " + e.getMessage(), e);
        }
    }

    /// The result is in a format that every release of the state's feature level reads.
    public static byte[] encode(ClusterState state) {
        PagingKey key = state.roles().pagingKey();
        boolean hasJobs =
                !state.automation().jobs().isEmpty() || !state.operations().handovers().isEmpty();
        assert !hasJobs || state.featureLevel() >= FeatureLevel.JOBS;
        boolean hasSettings =
                hasJobs
                        || !state.settings().entries().isEmpty()
                        || !state.operations().failovers().isEmpty();
        assert !hasSettings || state.featureLevel() >= FeatureLevel.CLUSTER_SETTINGS;
        boolean owes = hasSettings || !state.automation().obligations().isEmpty();
        assert !owes || state.featureLevel() >= FeatureLevel.OBLIGATIONS;
        boolean hasKeys = owes || key != null || !state.roles().accessKeys().isEmpty();
        assert !hasKeys || state.featureLevel() >= FeatureLevel.ROLE_KEYS;
        int format = hasKeys ? KEYS_STATE_FORMAT : stateFormat(state.featureLevel());
        if (owes) {
            format = hasSettings ? SETTINGS_STATE_FORMAT : OBLIGATIONS_STATE_FORMAT;
        }
        ClusterOutput all = new ClusterOutput().u8(hasJobs ? JOBS_STATE_FORMAT : format);
        if (state.featureLevel() > FeatureLevel.INITIAL) {
            all.i64(state.featureLevel());
        }
        all.uuid(state.clusterId())
                .text(state.name())
                .i64(state.epoch())
                .uuid(state.hash())
                .uuid(state.lastProposer())
                .list(state.nodes().values(), ClusterOutput::node)
                .list(state.members(), ClusterOutput::uuid)
                .map(state.recentProposals(), ClusterOutput::uuid, ClusterOutput::i64)
                .bytes(StoredSchema.encode(state.schema()))
                .bool(state.hasRowsPlaced())
                .map(state.relocations(), ClusterOutput::text, ClusterCodec::relocation);
        if (state.featureLevel() >= FeatureLevel.TOPOLOGY_OPERATIONS) {
            writeLevelThree(all, state);
        }
        if (state.featureLevel() >= FeatureLevel.AUTOMATION) {
            TopologyCodec.writeAutomation(all, state.automation(), owes);
        }
        if (hasKeys) {
            all.bytes(RoleCodec.encodeAccessKeys(state.roles())).bool(key != null);
        }
        if (key != null) {
            RoleCodec.write(all, key);
        }
        if (hasJobs) {
            jobs(all, state.automation().jobs());
        }
        if (hasSettings) {
            all.map(
                    state.settings().entries(),
                    ClusterOutput::text,
                    (to, entry) -> settingValue(to, entry.value()).i64(entry.epoch()));
            TopologyCodec.writeFailovers(all, state.operations());
            HandoverCodec.write(all, state.operations().handovers());
        }
        return all.toBytes();
    }

    private static ClusterOutput jobs(ClusterOutput out, Map<String, String> jobs) {
        return out.map(new TreeMap<>(jobs), ClusterOutput::text, ClusterOutput::text);
    }

    private static Map<String, String> jobs(ClusterInput in) {
        return in.sortedMap(
                "jobs",
                Automation.JOBS_MAX,
                4,
                () -> in.text("a job's id", NAME_BYTES_MAX),
                () -> in.text("a job", Automation.JOB_BYTES_MAX));
    }

    private static ClusterOutput settingValue(ClusterOutput out, @Nullable String value) {
        return value == null ? out.bool(false) : out.bool(true).text(value);
    }

    private static @Nullable String settingValue(ClusterInput in) {
        return in.flag("whether a value follows")
                ? in.text("a setting's value", ClusterSettings.VALUE_BYTES_MAX)
                : null;
    }

    private static ClusterSettings settings(ClusterInput in) {
        return new ClusterSettings(
                in.sortedMap(
                        "settings",
                        ClusterSettings.ENTRIES_MAX,
                        SETTING_BYTES_MIN,
                        () -> in.text("a setting", NAME_BYTES_MAX),
                        () -> new ClusterSettings.Entry(settingValue(in), in.i64("an epoch"))));
    }

    private static int stateFormat(int featureLevel) {
        return switch (featureLevel) {
            case FeatureLevel.INITIAL -> INITIAL_STATE_FORMAT;
            case FeatureLevel.TWO -> LEVEL_TWO_STATE_FORMAT;
            case FeatureLevel.THREE, FeatureLevel.FOUR, FeatureLevel.FIVE ->
                    LEVEL_THREE_STATE_FORMAT;
            default -> STATE_FORMAT;
        };
    }

    private static void writeLevelThree(ClusterOutput out, ClusterState state) {
        TopologyCodec.write(out, state.operations());
        RoleCodec.write(out, state.roles());
    }

    private static void relocation(ClusterOutput out, Relocation relocation) {
        out.bool(relocation.hasMoved())
                .map(relocation.before().stored(), ClusterOutput::text, ClusterOutput::text);
    }

    /// @param views tables of `system_views`, which are code
    /// @throws ClusterFormatException if the bytes are no state that this release knows
    public static ClusterState decodeState(ByteBuffer bytes, Collection<TableSchema> views) {
        ClusterInput in = new ClusterInput(bytes);
        int format = in.format(JOBS_STATE_FORMAT);
        int featureLevel = format > INITIAL_STATE_FORMAT ? featureLevel(in) : FeatureLevel.INITIAL;
        boolean lacksAutomation =
                format == LEVEL_THREE_STATE_FORMAT && featureLevel == FeatureLevel.SIX;
        boolean hasJobs = format == JOBS_STATE_FORMAT && featureLevel >= FeatureLevel.JOBS;
        boolean hasSettings =
                hasJobs
                        || (format == SETTINGS_STATE_FORMAT
                                && featureLevel >= FeatureLevel.CLUSTER_SETTINGS);
        boolean owes =
                hasSettings
                        || (format == OBLIGATIONS_STATE_FORMAT
                                && featureLevel >= FeatureLevel.OBLIGATIONS);
        boolean hasKeys =
                owes || (format == KEYS_STATE_FORMAT && featureLevel >= FeatureLevel.ROLE_KEYS);
        if (format > INITIAL_STATE_FORMAT
                && format != stateFormat(featureLevel)
                && !hasKeys
                && !lacksAutomation) {
            throw in.wrong(
                    "ends feature level %s, which format %s cannot hold"
                            .formatted(featureLevel, format));
        }
        UUID clusterId = in.uuid("a cluster's id");
        String name = in.text("a cluster's name", NAME_BYTES_MAX);
        long epoch = in.i64("an epoch");
        if (epoch < 1) {
            throw in.wrong("ends an epoch that is " + epoch);
        }
        UUID hash = in.uuid("a hash");
        UUID lastProposer = in.uuid("a host id");
        List<ClusterNode> nodes = in.list("nodes", NODES_MAX, NODE_BYTES_MIN, in::node);
        in.requireAscending("nodes", nodes.stream().map(ClusterNode::hostId).toList());
        List<UUID> members = in.list("members", MEMBERS_MAX, UUID_BYTES, () -> in.uuid("a member"));
        in.requireAscending("members", members);
        List<Map.Entry<UUID, Long>> recent =
                in.list(
                        "proposals",
                        ClusterState.RECENT_MAX,
                        UUID_BYTES + Long.BYTES,
                        () -> Map.entry(in.uuid("a proposal"), in.i64("its epoch")));
        in.requireAscending("proposals", recent.stream().map(Map.Entry::getValue).toList());
        Schema schema = schema(in, views);
        DataPlacement rows = format > 1 ? rows(in) : new DataPlacement(false, new TreeMap<>());
        boolean isLevelThree = featureLevel >= FeatureLevel.TOPOLOGY_OPERATIONS;
        TopologyOperations operations =
                isLevelThree ? TopologyCodec.readOperations(in) : TopologyOperations.NONE;
        RoleCatalog roles = isLevelThree ? RoleCodec.readCatalog(in) : RoleCatalog.EMPTY;
        Automation automation =
                format >= STATE_FORMAT ? TopologyCodec.readAutomation(in, owes) : Automation.NONE;
        if (hasKeys) {
            roles = RoleCodec.withAccessKeys(roles, in.bytes("access keys", Integer.MAX_VALUE));
        }
        if (hasKeys && in.flag("whether a paging key follows")) {
            roles = roles.apply(List.of(RoleCodec.readPagingKey(in)));
        }
        automation = hasJobs ? automation.withJobs(jobs(in), List.of()) : automation;
        ClusterSettings settings = hasSettings ? settings(in) : ClusterSettings.NONE;
        if (hasSettings) {
            operations = TopologyCodec.withLastParts(operations, in, hasJobs);
        }
        in.expectEnd();
        TreeMap<UUID, ClusterNode> byId = new TreeMap<>();
        nodes.forEach(node -> byId.put(node.hostId(), node));
        if (!byId.keySet().containsAll(members) || members.isEmpty()) {
            throw in.wrong("ends a state whose members are none of its nodes, or none at all");
        }
        Map<UUID, Long> proposals = new LinkedHashMap<>();
        recent.forEach(each -> proposals.put(each.getKey(), each.getValue()));
        ClusterState state =
                new ClusterState(
                        clusterId,
                        name,
                        epoch,
                        hash,
                        lastProposer,
                        schema,
                        byId,
                        new TreeSet<>(members),
                        proposals,
                        rows,
                        operations,
                        automation,
                        settings,
                        roles,
                        featureLevel);
        try {
            state.requireConsistent();
        } catch (InvalidTransformationException e) {
            throw new ClusterFormatException(0, "begins a state: " + e.getMessage(), e);
        }
        return state;
    }

    private static DataPlacement rows(ClusterInput in) {
        boolean areOnRing = in.u8("whether rows are placed") != 0;
        return new DataPlacement(
                areOnRing,
                in.sortedMap(
                        "relocations",
                        KEYSPACES_MAX,
                        RELOCATION_BYTES_MIN,
                        () -> in.text("a keyspace", NAME_BYTES_MAX),
                        () -> relocation(in)));
    }

    private static Relocation relocation(ClusterInput in) {
        boolean hasMoved = in.u8("whether rows have moved") != 0;
        Map<String, String> options =
                in.map(
                        "options of a replication",
                        NODES_MAX,
                        2 * Short.BYTES,
                        () -> in.text("an option", NAME_BYTES_MAX),
                        () -> in.text("its value", NAME_BYTES_MAX));
        try {
            return new Relocation(ReplicationParams.ofStored(new TreeMap<>(options)), hasMoved);
        } catch (CqlException e) {
            throw in.wrong("ends a replication that is none: " + e.getMessage());
        }
    }

    private static Schema schema(ClusterInput in, Collection<TableSchema> views) {
        ByteBuffer bytes = in.bytes("a schema", SCHEMA_BYTES_MAX);
        try {
            return StoredSchema.decode(bytes, views);
        } catch (RuntimeException e) { // whatever the model makes of bytes that anybody may send
            throw new ClusterFormatException(0, "begins a schema: " + e.getMessage(), e);
        }
    }
}
