package io.helenus.tools.backup;

import io.helenus.engine.auth.RoleCatalog;
import io.helenus.engine.backup.BackupException;
import io.helenus.engine.backup.BackupManifest;
import io.helenus.engine.backup.BackupRepository;
import io.helenus.engine.backup.CompleteBackup;
import io.helenus.engine.backup.objects.SSTableObjects;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.encryption.EncryptedBytes;
import io.helenus.engine.encryption.EncryptedStorageFiles;
import io.helenus.engine.encryption.Keyring;
import io.helenus.engine.json.Json;
import io.helenus.engine.node.backup.NodeLocation;
import io.helenus.engine.node.backup.ObjectStores;
import io.helenus.engine.objectstore.ObjectStore;
import io.helenus.engine.objectstore.RetryPolicy;
import io.helenus.engine.objectstore.StoreLocation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.shell.ClientSecurity;
import io.helenus.tools.bulk.ByteSize;
import io.helenus.tools.bulk.CqlContact;
import io.helenus.tools.bulk.TableOption;
import io.helenus.tools.client.HostAddress;
import io.helenus.tools.keys.KeyArguments;
import io.helenus.tools.load.LoadSettings;
import io.helenus.tools.load.NodeConnector;
import io.helenus.tools.node.AdminFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `helenus backup restore`; the package describes its steps.
@Command(
        name = "restore",
        description =
                "Restore a backup into a cluster of any size. The SSTables pass through this machine.")
final class RestoreCommand extends BackupAction {
    private static final int RETRIES = 10;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--name",
            required = true,
            paramLabel = "NAME",
            converter = Name.class,
            description = "The backup.")
    private String name = "";

    @Option(
            names = "--from",
            paramLabel = "LOCATION",
            converter = Location.class,
            description =
                    "Where the backup is: file:///path or s3://bucket/prefix (default: the node's backup_location).")
    private @Nullable StoreLocation from;

    @Option(
            names = "--keyspace",
            split = ",",
            paramLabel = "NAME",
            description = "Restore only these keyspaces, and no roles.")
    private List<String> keyspaces = new ArrayList<>();

    @Option(
            names = "--table",
            split = ",",
            paramLabel = "KEYSPACE.TABLE",
            converter = TableOption.Converter.class,
            description = "Restore only these tables, with their indexes and views, and no roles.")
    private List<TableOption> tables = new ArrayList<>();

    @Option(names = "--no-roles", description = "Leave out roles, permissions and service levels.")
    private boolean withoutRoles;

    @Option(
            names = "--merge",
            description = "Add the rows to tables that exist; the latest timestamp wins.")
    private boolean merge;

    @Option(
            names = "--resume",
            description = "Continue an interrupted restore, from the same machine and --work.")
    private boolean resume;

    @Option(
            names = "--native-port",
            paramLabel = "N",
            description = "The node's native_transport_port (default: ${DEFAULT-VALUE}).")
    private int nativePort = CqlContact.DEFAULT_PORT;

    @Option(
            names = "--ignore",
            split = ",",
            paramLabel = "ADDRESS[:PORT]",
            description = "Restore without this node, because it is down. Repair it afterwards.")
    private List<String> ignored = new ArrayList<>();

    @Option(
            names = "--rate",
            paramLabel = "SIZE",
            converter = ByteSize.class,
            description =
                    "Bytes per second to all replicas together, as in 50m (default: no limit).")
    private long rate;

    @Option(
            names = "--work",
            paramLabel = "DIR",
            description =
                    "Directory for the journal and temporary SSTables (default: the system's temporary directory).")
    private Path work = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = KeyArguments.FILE_OPTION,
            paramLabel = "FILE",
            description = "A key of an encrypted backup; may be repeated.")
    private List<Path> keyFiles = new ArrayList<>();

    @Option(
            names = KeyArguments.COMMAND_OPTION,
            paramLabel = "COMMAND",
            description = "A shell command that prints such a key.")
    private Optional<String> keyCommand = Optional.empty();

    /// Missing or damaged objects, and rejected role statements.
    private final List<String> problems = new ArrayList<>();

    /// A backup that has been read, and the part of it to restore.
    private record Opened(
            SSTableObjects objects,
            CompleteBackup backup,
            RestorePlan plan,
            RoleCatalog roles,
            Keyring keys) {}

    @Override
    public Integer call() throws IOException, AdminFailure, InterruptedException {
        if (merge && resume) {
            throw usage("--merge and --resume exclude each other; --resume also continues a merge");
        }
        if (nativePort < 1 || nativePort > PORT_MAX) {
            throw usage(
                    "--native-port is %d, must be from 1 to %d".formatted(nativePort, PORT_MAX));
        }
        InetSocketAddress address = HostAddress.parse("--host", host(), nativePort, this::usage);
        var _ = ignoredNodes();
        ClientSecurity security = security();
        StoreLocation location =
                from == null ? new RemoteBackups(admin(security)).location() : from;
        try (ObjectStore store = ObjectStores.open(location, RetryPolicy.BACKGROUND)) {
            Opened opened = open(NodeLocation.objectsIn(store));
            try (CqlContact contact = CqlContact.connect(address, security)) {
                restore(opened, new TargetCluster(contact, err()), security);
            }
        }
        return BackupTool.DONE;
    }

    private List<InetSocketAddress> ignoredNodes() {
        return ignored.stream()
                .map(text -> HostAddress.parse("--ignore", text.strip(), 0, this::usage))
                .toList();
    }

    private Opened open(SSTableObjects objects) throws IOException {
        BackupRepository repository = new BackupRepository(objects);
        Keyring keys = new KeyArguments(keyFiles, keyCommand).keyring();
        CompleteBackup backup = repository.open(name);
        ClusterState state = repository.state(backup, new EncryptedBytes(keys, new SecureRandom()));
        RestorePlan.Selection selection =
                new RestorePlan.Selection(
                        keyspaces.stream().map(TableOption::stored).toList(), tables);
        return new Opened(
                objects,
                backup,
                RestorePlan.of(repository, backup, state.schema(), selection),
                selection.isAll() && !withoutRoles ? state.roles() : RoleCatalog.EMPTY,
                keys);
    }

    private void restore(Opened opened, TargetCluster cluster, ClientSecurity security)
            throws IOException, InterruptedException {
        RestorePlan plan = opened.plan();
        BackupManifest manifest = opened.backup().manifest();
        out().printf("Restoring backup %s, taken at %s%n", name, manifest.takenAt());
        CreateCommand.printMissingNodes(manifest, out());
        out().flush();
        WorkDirectory directory =
                WorkDirectory.open(work, opened.backup().header().id(), cluster.identity());
        RestoreJournal journal = new RestoreJournal(directory.journal());
        try {
            SchemaRestore schema = new SchemaRestore(cluster, journal);
            schema.run(plan, policy());
            load(opened, schema, loadSettings(cluster, security, directory, opened.keys()));
            // The server warns of each grant that the creator of a table has already.
            new RoleRestore(cluster.quiet(), admin(security), problems).run(opened.roles());
            requireNoProblems();
        } catch (IOException e) {
            if (!Files.exists(directory.journal())) {
                directory.delete();
            } else if (!(e instanceof SchemaRestore.TableExistsException)) {
                throw new BackupException(
                        "%s%nAfter removing the cause, repeat the command with --resume%s"
                                .formatted(
                                        BackupException.describe(e),
                                        merge ? " instead of --merge" : ""),
                        e);
            }
            throw e;
        }
        directory.delete();
        out().printf(
                        "Restored %s (%s) and %s%n",
                        count(plan.tables().size(), "table"),
                        ByteSize.text(plan.bytes()),
                        count(opened.roles().roles().size(), "role"));
    }

    private SchemaRestore.Existing policy() {
        if (merge) {
            return SchemaRestore.Existing.MERGE;
        }
        return resume ? SchemaRestore.Existing.RESUME : SchemaRestore.Existing.REFUSE;
    }

    private Function<TableSchema, LoadSettings> loadSettings(
            TargetCluster cluster, ClientSecurity security, WorkDirectory directory, Keyring keys)
            throws IOException {
        CqlContact contact = cluster.contact();
        LoadSettings common =
                new LoadSettings(
                        new InetSocketAddress(
                                contact.address().getAddress(), contact.storagePort()),
                        new NodeConnector(security),
                        "",
                        "",
                        ignoredNodes(),
                        RETRIES,
                        rate,
                        directory.sstables(),
                        new EncryptedStorageFiles(new NioStorageFiles(), keys, new SecureRandom()),
                        err());
        return table -> common.forTable(table.keyspace(), table.name());
    }

    private void load(
            Opened opened, SchemaRestore schema, Function<TableSchema, LoadSettings> settings)
            throws IOException, InterruptedException {
        TableLoad load = new TableLoad(opened.objects(), settings, schema.journal(), problems);
        long total = opened.plan().bytes();
        try (ProgressReport _ =
                new ProgressReport(
                        err(),
                        () ->
                                Json.object()
                                        .put("done_bytes", load.doneBytes())
                                        .put("total_bytes", total))) {
            for (RestorePlan.Table table : opened.plan().tables()) {
                schema.suspendPurging(table);
                load.run(table);
                schema.resumePurging(table);
            }
        }
    }

    private void requireNoProblems() throws BackupException {
        if (!problems.isEmpty()) {
            throw new BackupException(
                    "Everything was restored except:%n%s"
                            .formatted(String.join(System.lineSeparator(), problems)));
        }
    }
}
