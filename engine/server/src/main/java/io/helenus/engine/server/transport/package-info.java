/// The native protocol server, versions 3, 4 and 5. It decodes messages, calls
/// [io.helenus.engine.query.RequestHandler] and frames the results. It does not parse CQL beyond the first word of
/// a statement, and does not depend on CQL types.
///
/// The node creates a [io.helenus.engine.server.transport.NativeServer] and publishes events through its
/// [io.helenus.engine.server.transport.EventSink]. Each connection is confined to one event loop. A request runs to
/// completion on that loop, on bytes decoded in place. If it needs I/O, it runs again on the reader pool with its
/// own copy of the bytes ([io.helenus.engine.server.transport.DeferredRequest]), and the response is posted back to the loop.
/// A costly request is first admitted ([io.helenus.engine.server.transport.AdmissionWait]).
/// Event loops never block. While service levels compete, a request first waits for its level's turn
/// ([io.helenus.engine.server.transport.QueuedRequest]).
///
/// ## On the wire
/// Messages are envelopes, big-endian:
///
/// | at | bytes | field   | meaning                                                            |
/// |---:|------:|---------|--------------------------------------------------------------------|
/// |  0 |     1 | version | 3, 4 or 5; with the high bit set in responses                      |
/// |  1 |     1 | flags   | 01 compressed, 02 tracing, 04 custom payload, 08 warnings, 10 beta |
/// |  2 |     2 | stream  | the client's request id; -1 for events                             |
/// |  4 |     1 | opcode  |                                                                    |
/// |  5 |     4 | length  | of the body                                                        |
/// |  9 |     n | body    | `[tracing id]` `[warnings]` `[custom payload]` message             |
///
/// With v3 and v4 bodies may be compressed ([io.helenus.engine.server.transport.protocol.BodyCompression]). With v5 everything
/// after STARTUP and its response is sent in segments ([io.helenus.engine.server.transport.protocol.Segments]) that are checksummed
/// and, as a whole, compressed.
///
/// ## Logins
/// With an authenticator, a connection is served only OPTIONS, STARTUP and AUTH_RESPONSE of at most 64 KiB until
/// its login is complete ([io.helenus.engine.server.transport.LoginExchange]), and is closed if that takes too long.
/// Afterwards each request and event first checks that the role still has access.
///
/// ## Error handling
/// - Malformed message body: a PROTOCOL error on its stream. The connection stays open.
/// - Message above the size limit, compressed or decompressed: an INVALID error on its stream, as in Cassandra. Its
///   bytes are skipped as they arrive, and the connection stays open.
/// - Framing error (bad checksum, negative length, envelope that overruns its segment, unsupported version): a
///   PROTOCOL error, then the connection is closed.
/// - Any exception from the query layer other than a CqlException: SERVER_ERROR, logged with its stack trace.
///
/// ## Limits and backpressure
/// The limits are in [io.helenus.engine.server.transport.TransportOptions]. The server stops reading from a connection
/// while it exceeds a limit; clients that sent THROW_ON_OVERLOAD get OVERLOADED instead. Memory is allocated for
/// the bytes received, never for a declared length. However, a request larger than 64 KiB is read further only when
/// the budget can hold all of it ([io.helenus.engine.server.transport.RequestMemory]).
/// [io.helenus.engine.server.transport.ResultMemory] grants memory to responses as they are built.
///
/// Identical reads of one partition that wait on the same coordinator share one execution. A read never uses an execution
/// that began before it arrived, so it sees every write that it would have seen alone.
@NullMarked
package io.helenus.engine.server.transport;

import org.jspecify.annotations.NullMarked;
