package io.helenus.engine.cluster.messaging.connection;

import static io.helenus.engine.cluster.messaging.MessagingVersion.CURRENT;
import static io.helenus.engine.cluster.messaging.MessagingVersion.OLDEST;
import static io.helenus.engine.cluster.messaging.MessagingVersion.OLDEST_PEER;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.MessageTransport.DropReason;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.messaging.connection.Handshake.Greeting;
import io.helenus.engine.cluster.messaging.connection.Handshake.Reply;
import io.helenus.gossip.Endpoint;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Version negotiation over sockets, with the test playing the peer of another release.
@Timeout(600)
final class VersionNegotiationTest {
    private static Message request(int version, long id) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        return new Message(
                Verb.METADATA_EPOCH,
                version,
                Message.Kind.REQUEST,
                id,
                1,
                deadline,
                ByteBuffer.allocate(0));
    }

    private static void write(Socket socket, ByteBuffer bytes) throws IOException {
        socket.getOutputStream().write(ByteBufUtil.getBytes(Unpooled.wrappedBuffer(bytes)));
    }

    /// Skips the hello or its response, and returns the body of the handshake part after it.
    private static ByteBuffer readHandshake(InputStream in) throws IOException {
        int length =
                ByteBuffer.wrap(in.readNBytes(Hello.BYTES + Short.BYTES)).getShort(Hello.BYTES);
        return ByteBuffer.wrap(in.readNBytes(length), 0, length - Integer.BYTES);
    }

    @ParameterizedTest
    @CsvSource({"11, 11", "12, 12", "13, 12"})
    void anInboundConnectionUsesTheLowerVersion(int offered, int chosen) throws Exception {
        Endpoint other = TestPeer.free("127.0.0.1");
        try (TestPeer node = TestPeer.start(TestPeer.free("127.0.0.1"));
                Socket socket = new Socket(node.address().getAddress(), node.address().getPort())) {
            write(socket, Hello.hello(Hello.MESSAGES));
            write(
                    socket,
                    Handshake.encode(
                            new Greeting(
                                    offered, Lane.URGENT, 0, false, "test", other, node.self())));
            Reply reply = Handshake.reply(readHandshake(socket.getInputStream()));

            assertThat(reply.status()).isEqualTo(Handshake.Status.WELCOME);
            assertThat(reply.version()).isEqualTo(chosen);
            assertThat(node.transport.versionOf(other)).isEqualTo(chosen);
        }
    }

    @Test
    void eachMessageKeepsTheVersionThatItWasEncodedFor() throws Exception {
        try (TestPeer node = TestPeer.start(TestPeer.free("127.0.0.1"));
                TestPeer other = TestPeer.start(TestPeer.free("127.0.0.1"))) {
            assertThat(node.transport.versionOf(other.self()))
                    .as("before any contact")
                    .isEqualTo(OLDEST_PEER);
            node.transport.send(other.self(), request(OLDEST, 1));
            node.transport.send(other.self(), request(CURRENT, 2));

            assertThat(other.nextReceived().message().version()).isEqualTo(OLDEST);
            assertThat(other.nextReceived().message().version()).isEqualTo(CURRENT);
            assertThat(node.transport.versionOf(other.self())).isEqualTo(CURRENT);
        }
    }

    @Test
    void aPeerThatWasRolledBackNeverReceivesANewerPayload() throws Exception {
        Endpoint address = TestPeer.free("127.0.0.1");
        try (TestPeer node = TestPeer.start(TestPeer.free("127.0.0.1"))) {
            try (TestPeer upgraded = TestPeer.start(address)) {
                node.transport.send(address, request(OLDEST, 1));
                var _ = upgraded.nextReceived();
            }
            assertThat(node.transport.versionOf(address)).isEqualTo(CURRENT);
            try (ServerSocket listener = new ServerSocket(address.port(), 1, address.address());
                    TestPeer sender = TestPeer.start(TestPeer.free("127.0.0.1"))) {
                // Queued before the handshake, as after a reconnect.
                sender.transport.send(address, request(CURRENT, 2));
                sender.transport.send(address, request(OLDEST, 3));
                try (Socket old = acceptFrom(listener, sender.self())) {
                    write(old, Hello.answer(Hello.ACCEPTED, 0));
                    write(
                            old,
                            Handshake.encode(
                                    new Reply(
                                            Handshake.Status.WELCOME,
                                            OLDEST_PEER,
                                            false,
                                            "",
                                            null)));
                    ByteBuffer frame =
                            ByteBuffer.wrap(old.getInputStream().readNBytes(Frame.BYTES));

                    assertThat(frame.getLong(Frame.ID_AT)).isEqualTo(3);
                    assertThat(frame.get(Frame.FLAGS_AT)).isZero();
                    TestPeer.Dropped dropped = sender.nextDropped();
                    assertThat(dropped.message().id()).isEqualTo(2);
                    assertThat(dropped.reason()).isEqualTo(DropReason.REFUSED);
                    assertThat(dropped.text()).contains("supports only version " + OLDEST_PEER);
                }
            }
            try (Socket old = new Socket(node.address().getAddress(), node.address().getPort())) {
                write(old, Hello.hello(Hello.MESSAGES));
                write(
                        old,
                        Handshake.encode(
                                new Greeting(
                                        OLDEST_PEER,
                                        Lane.URGENT,
                                        0,
                                        false,
                                        "test",
                                        address,
                                        node.self())));
                var _ = readHandshake(old.getInputStream());
                assertThat(node.transport.versionOf(address)).isEqualTo(OLDEST_PEER);
            }
        }
    }

    @Test
    void aPeerBelowTheRequiredVersionIsDisconnectedAndRefusedWithTheReason() throws Exception {
        Endpoint other = TestPeer.free("127.0.0.1");
        try (TestPeer node = TestPeer.start(TestPeer.free("127.0.0.1"));
                Socket early = new Socket(node.address().getAddress(), node.address().getPort());
                Socket late = new Socket(node.address().getAddress(), node.address().getPort())) {
            Greeting old =
                    new Greeting(OLDEST_PEER, Lane.URGENT, 0, false, "test", other, node.self());
            write(early, Hello.hello(Hello.MESSAGES));
            write(early, Handshake.encode(old));
            var _ = readHandshake(early.getInputStream());

            node.transport.requireVersion(CURRENT);

            assertThat(early.getInputStream().read()).isEqualTo(-1);
            write(late, Hello.hello(Hello.MESSAGES));
            write(late, Handshake.encode(old));
            Reply reply = Handshake.reply(readHandshake(late.getInputStream()));
            assertThat(reply.status()).isEqualTo(Handshake.Status.NO_COMMON_VERSION);
            assertThat(reply.reason()).contains(other + " is too old", "upgrade that node");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {OLDEST, OLDEST_PEER - 1})
    void aPeerOlderThanThePreviousReleaseIsRefusedWithTheUpgradePath(int version) throws Exception {
        Endpoint other = TestPeer.free("127.0.0.1");
        try (TestPeer node = TestPeer.start(TestPeer.free("127.0.0.1"));
                ServerSocket listener = new ServerSocket(other.port(), 1, other.address());
                Socket inbound =
                        new Socket(node.address().getAddress(), node.address().getPort())) {
            String[] advice = {other + " is too old", "to 2.0 first", "stop all nodes"};
            write(inbound, Hello.hello(Hello.MESSAGES));
            write(
                    inbound,
                    Handshake.encode(
                            new Greeting(
                                    version, Lane.URGENT, 0, false, "test", other, node.self())));
            assertThat(Handshake.reply(readHandshake(inbound.getInputStream())).reason())
                    .contains(advice);

            node.transport.send(other, request(OLDEST, 1));
            try (Socket outbound = acceptFrom(listener, node.self())) {
                write(outbound, Hello.answer(Hello.ACCEPTED, 0));
                write(
                        outbound,
                        Handshake.encode(
                                new Reply(
                                        Handshake.Status.NO_COMMON_VERSION,
                                        version,
                                        false,
                                        "",
                                        null)));
                assertThat(node.nextDropped().text()).contains(advice);
            }
        }
    }

    private static Socket acceptFrom(ServerSocket listener, Endpoint sender) throws IOException {
        while (true) {
            Socket socket = listener.accept();
            if (Handshake.greeting(readHandshake(socket.getInputStream())).from().equals(sender)) {
                return socket;
            }
            socket.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3, 3", "10, 10", "11, 11", "12, 12", "13, 12"})
    void streamingUsesTheLowerVersion(int offered, int chosen) {
        assertThat(Hello.versionOf(Hello.answer(Hello.ACCEPTED, offered).array()))
                .isEqualTo(chosen);
    }
}
