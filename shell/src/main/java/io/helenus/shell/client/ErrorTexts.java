package io.helenus.shell.client;

import com.datastax.dse.protocol.internal.DseProtocolV1ClientCodecs;
import com.datastax.dse.protocol.internal.DseProtocolV2ClientCodecs;
import com.datastax.dse.protocol.internal.ProtocolV4ClientCodecsForDse;
import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.FrameCodec;
import com.datastax.oss.protocol.internal.PrimitiveCodec;
import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.ProtocolV3ClientCodecs;
import com.datastax.oss.protocol.internal.ProtocolV5ClientCodecs;
import com.datastax.oss.protocol.internal.ProtocolV6ClientCodecs;
import com.datastax.oss.protocol.internal.response.Error;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Captures the server's message for a read or write failure, which may name a corrupt file, because the driver's
/// exception replaces it with its own text. The shell has one request in flight at a time, so the last message is the
/// right one.
final class ErrorTexts extends FrameCodec<ByteBuf> {
    private final AtomicReference<@Nullable String> last;

    /// @param last gets the text
    ErrorTexts(
            PrimitiveCodec<ByteBuf> primitives,
            Compressor<ByteBuf> compressor,
            AtomicReference<@Nullable String> last) {
        super(
                primitives,
                compressor,
                new ProtocolV3ClientCodecs(),
                new ProtocolV4ClientCodecsForDse(),
                new ProtocolV5ClientCodecs(),
                new ProtocolV6ClientCodecs(),
                new DseProtocolV1ClientCodecs(),
                new DseProtocolV2ClientCodecs());
        this.last = last;
    }

    @Override
    public Frame decode(ByteBuf source) {
        Frame frame = super.decode(source);
        if (frame.message instanceof Error error
                && (error.code == ProtocolConstants.ErrorCode.READ_FAILURE
                        || error.code == ProtocolConstants.ErrorCode.WRITE_FAILURE)) {
            last.set(error.message);
        }
        return frame;
    }
}
