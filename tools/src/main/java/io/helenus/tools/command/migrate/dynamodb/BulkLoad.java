package io.helenus.tools.command.migrate.dynamodb;

import io.helenus.commitlog.files.PrivateFiles;
import io.helenus.cql.CqlWords;
import io.helenus.cql.TableNames;
import io.helenus.engine.Helenus;
import io.helenus.engine.bulk.BulkAppender;
import io.helenus.engine.bulk.BulkSchema;
import io.helenus.engine.bulk.SSTableBulkWriter;
import io.helenus.engine.dynamodb.table.ItemTable;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.engine.types.item.Item;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.load.LoadException;
import io.helenus.tools.lib.load.LoadSettings;
import io.helenus.tools.lib.load.NodeConnector;
import io.helenus.tools.lib.load.SSTableLoader;
import io.helenus.tools.lib.load.WorkFiles;
import io.helenus.tools.lib.values.BadRowException;
import io.helenus.tools.lib.values.ItemValues;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Writes the items of one scan round to SSTables beside the checkpoint, and streams those to the replicas. This avoids a
/// transaction for each item. One thread, except for [Batch#add].
final class BulkLoad {
    private static final long SORT_BYTES = 32 << 20;

    private final RemoteTable target;
    private final Path directory;
    private final Path sstables;
    private final LoadSettings settings;

    BulkLoad(DynamoPlan plan, DynamoPlan.BulkContact contact, RemoteTable target, PrintWriter log)
            throws IOException {
        this.target = target;
        String table = TableNames.ofDynamo(target.name());
        directory = Path.of(plan.checkpoint() + "." + table + ".load");
        sstables = directory.resolve("sstables");
        LoadSettings usual =
                new LoadSettings(
                        contact.node(),
                        new NodeConnector(contact.security()),
                        plan.options().keyspace,
                        table,
                        List.of(),
                        plan.limits().retries,
                        0,
                        directory,
                        new NioStorageFiles(),
                        log,
                        false);
        settings = usual.forTable(usual.keyspace(), storedName(usual, target.id()));
    }

    /// The usual name may belong to a table of another region.
    private static String storedName(LoadSettings usual, String id) {
        try {
            String definition =
                    SSTableLoader.prepare(usual.forTable(usual.keyspace(), id))
                            .table()
                            .definition();
            return BulkSchema.of(definition, () -> 0).tables().getFirst().name();
        } catch (LoadException _) {
            return usual.table(); // connect() reports the cause
        }
    }

    private SSTableLoader connect() throws IOException {
        SSTableLoader loader = SSTableLoader.prepare(settings);
        if (!loader.table().header().id().toString().equals(target.id())) {
            throw new CommandFailure("--bulk-load and --to reach different tables of this name");
        }
        return loader;
    }

    Batch newBatch() throws IOException {
        var remote = connect().table();
        BulkSchema schema = BulkSchema.of(remote.definition(), () -> 0);
        ItemTable table =
                Objects.requireNonNull(
                        ItemTable.offline(
                                schema.keyspace(settings.keyspace()),
                                schema.table(settings.keyspace(), settings.table())));
        if (table.streamViewType() != null) {
            throw new CommandFailure(
                    "the target's stream would miss the loaded items; disable it, or omit --bulk-load");
        }
        deleteFiles();
        PrivateFiles.createDirectories(directory);
        String insert =
                "INSERT INTO %s.%s %s"
                        .formatted(
                                CqlWords.quoted(settings.keyspace()),
                                CqlWords.quoted(settings.table()),
                                table.sortKey() == null
                                        ? "(pk, item) VALUES (?, ?)"
                                        : "(pk, sk, item) VALUES (?, ?, ?)");
        return new Batch(
                new ItemValues(table),
                Helenus.bulkWriter()
                        .schema(
                                schema.numberedAs(
                                        settings.keyspace(), settings.table(), remote.header()))
                        .statement(insert)
                        .memoryBytes(SORT_BYTES)
                        .directory(sstables)
                        .open());
    }

    /// Sends the last finished batch, which may be that of an earlier run, to all replicas.
    void send() throws IOException, InterruptedException {
        if (!Files.isDirectory(sstables)) {
            throw MoveCheckpoint.cannotResume(
                    "the SSTables of an interrupted load are no longer in " + sstables);
        }
        try (Stream<Path> files = Files.list(sstables)) {
            var _ = connect().load(files.sorted().toList());
        } catch (LoadException e) {
            // The loader's own advice names an option of `bulk load`.
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new CommandFailure(
                    "a bulk load failed: %s. Run the command again when all replicas are up"
                            .formatted(reason),
                    e);
        }
    }

    void deleteFiles() throws IOException {
        WorkFiles.deleteTree(directory);
    }

    /// The SSTables of one round.
    final class Batch implements AutoCloseable {
        private final ItemValues values;
        private final SSTableBulkWriter writer;
        private final BulkAppender appender;
        private final long timestamp =
                ChronoUnit.MICROS.between(Instant.EPOCH, target.endpoint().now());
        private final ByteWriter bytes = new ByteWriter(1024);
        private final BoundValues bound = new BoundValues();

        private Batch(ItemValues values, SSTableBulkWriter writer) throws IOException {
            this.values = values;
            this.writer = writer;
            appender = writer.newAppender();
        }

        void add(List<Item> items) {
            for (Item item : items) {
                try {
                    append(values.columns(item).values());
                } catch (BadRowException e) {
                    throw target.refusal(item, e);
                } catch (IOException e) {
                    throw CommandFailure.ofFile("write", sstables, e);
                }
            }
        }

        private synchronized void append(Collection<byte[]> row) throws IOException {
            bound.reset(bytes.clear().array());
            for (byte[] value : row) {
                bound.add(bytes.length(), value.length);
                bytes.writeBytes(value);
            }
            bound.moveTo(bytes.array());
            appender.add(timestamp, bound);
        }

        /// Makes the files durable.
        void finish() throws IOException {
            var _ = writer.finish();
        }

        @Override
        public void close() throws IOException {
            writer.close();
        }
    }
}
