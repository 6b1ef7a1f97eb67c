package io.helenus.engine.server.bulkload;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.schema.sstable.SchemaHeader;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.file.BlockFile;
import io.helenus.sstable.file.SSTableFiles;
import io.helenus.sstable.model.ByteWriter;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// The sending end of one connection. Blocks; one thread at a time. It cannot be used after an [IOException]. A
/// [StreamException] means that a retry would fail too.
public final class StreamSender implements AutoCloseable {
    private static final int SILENCE_MILLIS = 6 * StreamFormat.HEARTBEAT_SECONDS * 1000;

    /// Six hours: the deadline for one response from a node that is alive.
    private static final int HEARTBEATS_MAX = 6 * 3600 / StreamFormat.HEARTBEAT_SECONDS;

    private final BlockingSocket socket;
    private final ByteWriter frame = new ByteWriter(256);
    private DataInputStream in;
    private @Nullable TlsStream tls;
    private long acknowledged;

    /// A table as the node describes it.
    ///
    /// @param header its id and column ids
    /// @param definition CQL that creates it
    /// @param hostId of the node
    /// @param featureLevel of the cluster
    /// @param hasCopiedCells whether it has counters or list elements from a copy over CQL
    public record Table(
            SchemaHeader.Content header,
            String definition,
            UUID hostId,
            int featureLevel,
            boolean hasCopiedCells) {}

    /// A file and its checksum.
    ///
    /// @param files from which it is read, and which decrypt it
    /// @param name for the node's log and error messages
    public record Source(SSTableFiles files, Path path, String name, long bytes, int checksum) {
        /// Reads the whole file.
        public static Source of(SSTableFiles files, Path path, String name) throws IOException {
            CRC32C crc = new CRC32C();
            long bytes = 0;
            ByteBuffer part = ByteBuffer.allocate(StreamFormat.DATA_BYTES);
            try (BlockFile file = files.open(path)) {
                while (file.read(part, bytes) >= 0) {
                    part.flip();
                    bytes += part.remaining();
                    crc.update(part);
                    part.clear();
                }
            }
            return new Source(files, path, name, bytes, (int) crc.getValue());
        }
    }

    private record Started(boolean authenticates, boolean startsTls) {}

    private StreamSender(BlockingSocket socket) {
        this.socket = socket;
        in = new DataInputStream(socket);
    }

    /// Connects and logs in.
    ///
    /// @param timeoutMillis for connecting, and for each response until the login
    /// @param tls a new client engine; null for a plain connection
    /// @param isTlsOptional whether the connection stays plain if the node does not offer TLS
    /// @param username empty for none; it and the password are sent only if the node asks for them
    /// @throws StreamException if the peer is no node, or refuses the connection or the login
    /// @throws javax.net.ssl.SSLException if either side rejects the other's certificate
    public static StreamSender connect(
            InetSocketAddress address,
            int timeoutMillis,
            @Nullable SSLEngine tls,
            boolean isTlsOptional,
            String username,
            String password)
            throws IOException {
        BlockingSocket socket = TimedSocket.connect(address, timeoutMillis);
        try {
            StreamSender sender = new StreamSender(socket);
            sender.greet(address);
            sender.login(tls, isTlsOptional, username, password);
            socket.setTimeoutMillis(SILENCE_MILLIS);
            return sender;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private void greet(InetSocketAddress address) throws IOException {
        socket.write(Hello.hello(Hello.STREAMING).array(), Hello.BYTES);
        byte[] answer = new byte[Hello.BYTES];
        try {
            in.readFully(answer);
        } catch (EOFException e) {
            throw new IOException(
                    "%s closed the connection at once: is that a node's storage_port?"
                            .formatted(address),
                    e);
        }
        if (ByteWriter.getInt(answer, 0) != Hello.MAGIC) {
            throw new StreamException(
                    "%s is not the storage_port of a Helenus node".formatted(address));
        }
        if (answer[5] != Hello.ACCEPTED) {
            throw new StreamException(
                    answer[5] == Hello.UNKNOWN_VERSION
                            ? "the node speaks version %s of the protocol, this program version %s"
                                    .formatted(answer[4], Hello.VERSION)
                            : "the node does not accept streams");
        }
        if (Hello.versionOf(answer) < MessagingVersion.OLDEST_PEER) {
            throw new StreamException(
                    "the node runs a release before 2.0; use the tool of that release");
        }
    }

    private void login(
            @Nullable SSLEngine engine, boolean isTlsOptional, String username, String password)
            throws IOException {
        boolean requiresTls = engine != null && !isTlsOptional;
        BulkFrames.begin(frame, StreamFormat.START)
                .writeByte(requiresTls ? 1 : 0)
                .writeByte(engine == null ? 0 : 1);
        writeFrame();
        Started response =
                BulkFrames.parse(
                        receive(StreamFormat.STARTED),
                        flags -> new Started(flags.get() != 0, flags.get() != 0));
        boolean authenticates = response.authenticates();
        if (engine != null && (requiresTls || response.startsTls())) {
            TlsStream started = TlsStream.start(socket, engine);
            tls = started;
            in = new DataInputStream(started);
        }
        BulkFrames.begin(frame, StreamFormat.LOGIN);
        BulkFrames.writeString(frame, authenticates ? username : "");
        BulkFrames.writeString(frame, authenticates ? password : "");
        writeFrame();
        var _ = receive(StreamFormat.LOGGED_IN);
    }

    private void writeFrame() throws IOException {
        BulkFrames.end(frame);
        if (tls == null) {
            socket.write(frame.array(), frame.length());
        } else {
            tls.write(frame.array(), frame.length());
        }
    }

    private BulkFrames.Frame receive(int type) throws IOException {
        BulkFrames.Frame answer = BulkFrames.read(in);
        for (int i = 0; answer.type() == StreamFormat.HEARTBEAT; i++) {
            if (i == HEARTBEATS_MAX) {
                throw new StreamException("the node is alive, but has not responded for 6 hours");
            }
            answer = BulkFrames.read(in);
        }
        if (answer.type() == StreamFormat.FAILED) {
            int code = BulkFrames.parse(answer, ByteBuffer::getShort);
            String text = BulkFrames.parse(answer, BulkFrames::text);
            throw code == StreamFormat.TRY_AGAIN
                    ? new IOException(text)
                    : new StreamException(text);
        }
        return answer.require(type);
    }

    /// Selects the table for the requests that follow.
    ///
    /// @param epoch of the cluster state that the node must have applied; 0 for any
    /// @param isRestore whether the files are from a backup, and so may be older than the table's constraints
    /// @throws StreamException if there is no such table
    public Table open(String keyspace, String table, long epoch, boolean isRestore)
            throws IOException {
        BulkFrames.begin(frame, StreamFormat.OPEN);
        BulkFrames.writeString(frame, keyspace);
        BulkFrames.writeString(frame, table);
        frame.writeLong(epoch).writeByte(isRestore ? 1 : 0);
        writeFrame();
        return BulkFrames.parse(receive(StreamFormat.OPENED), this::table);
    }

    private Table table(ByteBuffer in) throws IOException {
        UUID _ = Binary.readUuid(in); // the table id, which the header has too
        SchemaHeader.Content header = SchemaHeader.decode(BulkFrames.bytes(in, in.getInt()));
        String definition = BulkFrames.text(in);
        UUID hostId = Binary.readUuid(in);
        int featureLevel = in.getInt();
        return new Table(header, definition, hostId, featureLevel, in.get() != 0);
    }

    /// Requests the current replicas of the open table.
    public ReplicaMap replicas() throws IOException {
        BulkFrames.begin(frame, StreamFormat.GET_REPLICAS);
        writeFrame();
        BulkFrames.Frame head = receive(StreamFormat.REPLICAS);
        long epoch = BulkFrames.parse(head, ByteBuffer::getLong);
        List<ReplicaMap.Node> nodes = new ArrayList<>();
        for (int i = BulkFrames.parse(head, ByteBuffer::getInt); i > 0; i--) {
            nodes.add(BulkFrames.parse(receive(StreamFormat.NODE), ReplicaMap.Node::decode));
        }
        return new ReplicaMap(epoch, nodes);
    }

    /// Sends a file; returns when it is durably in the table.
    ///
    /// @param progress receives the size of each chunk before it is sent; may block to limit the rate
    /// @return false if the table already had the file
    public boolean send(Source source, LongConsumer progress) throws IOException {
        acknowledged = 0;
        BulkFrames.begin(frame, StreamFormat.FILE).writeLong(source.bytes());
        frame.writeInt(source.checksum());
        BulkFrames.writeString(frame, source.name());
        writeFrame();
        long at = BulkFrames.parse(receive(StreamFormat.GO_ON), ByteBuffer::getLong);
        if (at == StreamFormat.IN_TABLE) {
            return false;
        }
        if (at < 0 || at > source.bytes()) {
            throw new StreamException(
                    "the node asks to resume at byte %s of %s".formatted(at, source.bytes()));
        }
        try (BlockFile file = source.files().open(source.path())) {
            send(file, source, at, progress);
        }
        var _ = receive(StreamFormat.STORED);
        return true;
    }

    private void send(BlockFile file, Source source, long from, LongConsumer progress)
            throws IOException {
        long sent = from;
        acknowledged = from;
        while (acknowledged < source.bytes()) {
            while (sent < source.bytes() && sent - acknowledged < StreamFormat.WINDOW_BYTES) {
                int length = (int) Math.min(StreamFormat.DATA_BYTES, source.bytes() - sent);
                progress.accept(length);
                BulkFrames.begin(frame, StreamFormat.DATA).writeLong(sent);
                read(file, source, sent, length);
                writeFrame();
                sent += length;
            }
            acknowledged = BulkFrames.parse(receive(StreamFormat.RECEIVED), ByteBuffer::getLong);
        }
    }

    /// How many bytes of the last file the node is known to have, including those of earlier attempts.
    public long acknowledged() {
        return acknowledged;
    }

    /// Appends a chunk of the file to the frame.
    private void read(BlockFile file, Source source, long at, int length) throws IOException {
        frame.ensure(length + StreamFormat.CHECKSUM_BYTES);
        ByteBuffer part = ByteBuffer.wrap(frame.array(), frame.length(), length).slice();
        while (part.hasRemaining()) {
            if (file.read(part, at + part.position()) < 0) {
                throw new StreamException(source.path() + " became shorter while it was sent");
            }
        }
        frame.setLength(frame.length() + length);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
