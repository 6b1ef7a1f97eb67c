package io.helenus.test.where;

import io.helenus.test.node.Layout;
import io.helenus.test.node.QueryCluster;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A connection to a server that has many requests under way at a time, so that hundreds of thousands of
/// statements take minutes. Protocol version 4. One thread.
public final class Server implements AutoCloseable {
    private static final int VERSION = 4;
    private static final int STARTUP = 0x01;
    private static final int QUERY = 0x07;
    private static final int WITH_VALUES = 0x01;
    private static final int WITH_PAGE_SIZE = 0x04;
    private static final int WITH_PAGING_STATE = 0x08;
    private static final int RESULT = 0x08;
    private static final int UNDER_WAY_MAX = 64;

    /// For the statements on a cluster that set no page size, in turn; 0 turns paging off.
    private static final int[] PAGE_SIZES = {1, 2, 7, 0};

    private final Layout layout;
    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    private int statements;

    /// Connects to a server that is alone.
    public Server(InetSocketAddress address) throws IOException {
        this(address, Layout.SINGLE_NODE);
    }

    /// Connects to the layout's coordinator, and reads most results in small pages.
    public static Server of(QueryCluster cluster, Layout layout) throws IOException {
        return new Server(cluster.coordinator(layout), layout);
    }

    private Server(InetSocketAddress address, Layout layout) throws IOException {
        this.layout = layout;
        socket = new Socket(address.getAddress(), address.getPort());
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(socket.getOutputStream());
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        DataOutputStream options = new DataOutputStream(frame);
        options.writeShort(1);
        options.writeUTF("CQL_VERSION");
        options.writeUTF("3.0.0");
        out.write(frame(0, STARTUP, frame.toByteArray()));
        in.skipNBytes(5);
        in.skipNBytes(in.readInt());
    }

    private static byte[] frame(int stream, int opcode, byte[] body) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        DataOutputStream header = new DataOutputStream(frame);
        header.writeByte(VERSION);
        header.writeByte(0);
        header.writeShort(stream);
        header.writeByte(opcode);
        header.writeInt(body.length);
        header.write(body);
        return frame.toByteArray();
    }

    /// @param after the paging state of the page before, or null for the first one
    private byte[] query(int stream, Question question, byte @Nullable [] after)
            throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream parts = new DataOutputStream(body);
        byte[] cql = question.cql().getBytes(StandardCharsets.UTF_8);
        parts.writeInt(cql.length);
        parts.write(cql);
        parts.writeShort(layout.levelOf(question.cql()).code());
        parts.writeByte(
                (question.values().isEmpty() ? 0 : WITH_VALUES)
                        | (question.pageSize() == 0 ? 0 : WITH_PAGE_SIZE)
                        | (after == null ? 0 : WITH_PAGING_STATE));
        if (!question.values().isEmpty()) {
            parts.writeShort(question.values().size());
        }
        for (Bound value : question.values()) {
            byte[] bytes = value.bytes();
            if (bytes == null) {
                parts.writeInt(value.isSet() ? -1 : -2);
            } else {
                parts.writeInt(bytes.length);
                parts.write(bytes);
            }
        }
        if (question.pageSize() > 0) {
            parts.writeInt(question.pageSize());
        }
        if (after != null) {
            parts.writeInt(after.length);
            parts.write(after);
        }
        return frame(stream, QUERY, body.toByteArray());
    }

    /// An empty one, in place of what there is.
    public void createKeyspace(String name) throws IOException {
        for (String cql :
                List.of(
                        "DROP KEYSPACE IF EXISTS " + name,
                        "CREATE KEYSPACE "
                                + name
                                + " WITH replication = "
                                + layout.replication())) {
            Answer answer = ask(new Question(cql));
            if (answer.isRefusal()) {
                throw new IOException(cql + ": " + answer);
            }
        }
    }

    public Answer ask(Question question) throws IOException {
        return ask(List.of(question)).getFirst();
    }

    /// Asks them in any order, and for all pages of each.
    ///
    /// @return the answers in that of the questions
    public List<Answer> ask(List<Question> questions) throws IOException {
        if (layout.equals(Layout.SINGLE_NODE)) {
            return send(questions);
        }
        return send(questions.stream().map(this::paged).toList());
    }

    private Question paged(Question question) {
        int pageSize = PAGE_SIZES[statements++ % PAGE_SIZES.length];
        return question.pageSize() > 0
                ? question
                : new Question(question.cql(), question.values(), pageSize);
    }

    private List<Answer> send(List<Question> questions) throws IOException {
        @Nullable Answer[] answers = new Answer[questions.size()];
        int sent = 0;
        int received = 0;
        while (received < questions.size()) {
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            while (sent < questions.size() && sent - received < UNDER_WAY_MAX) {
                frames.writeBytes(query(sent, questions.get(sent), null));
                sent++;
            }
            frames.writeTo(out);
            in.skipNBytes(1);
            int flags = in.readByte();
            int stream = in.readUnsignedShort();
            int opcode = in.readByte();
            byte[] body = in.readNBytes(in.readInt());
            byte[] result = flags == 0 ? body : withoutWarnings(body);
            Answer page = Answer.of(opcode, result);
            Answer before = answers[stream];
            answers[stream] = before == null ? page : before.with(page);
            byte[] next = opcode == RESULT ? Answer.pagingState(result) : null;
            if (next == null) {
                received++;
            } else {
                out.write(query(stream, questions.get(stream), next));
            }
        }
        List<Answer> all = new ArrayList<>();
        for (Answer answer : answers) {
            if (answer == null) {
                throw new IOException("A question was answered twice, and another never");
            }
            all.add(answer);
        }
        return all;
    }

    private static byte[] withoutWarnings(byte[] body) throws IOException {
        DataInputStream rest = new DataInputStream(new ByteArrayInputStream(body));
        for (int i = rest.readUnsignedShort(); i > 0; i--) {
            rest.skipNBytes(rest.readUnsignedShort());
        }
        return rest.readAllBytes();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
