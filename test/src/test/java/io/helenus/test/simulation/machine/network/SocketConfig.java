package io.helenus.test.simulation.machine.network;

import io.helenus.test.simulation.machine.World;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import java.util.Set;

/// Accepts the options of TCP sockets, and allocates on the heap, so that a killed process leaks no memory.
final class SocketConfig extends DefaultChannelConfig {
    private static final Set<ChannelOption<?>> OF_KERNEL =
            Set.of(
                    ChannelOption.SO_REUSEADDR,
                    ChannelOption.SO_KEEPALIVE,
                    ChannelOption.TCP_NODELAY);
    private static final ByteBufAllocator HEAP =
            new AbstractByteBufAllocator() {
                @Override
                protected ByteBuf newHeapBuffer(int initial, int max) {
                    return new UnpooledHeapByteBuf(this, initial, max);
                }

                @Override
                protected ByteBuf newDirectBuffer(int initial, int max) {
                    return newHeapBuffer(initial, max);
                }

                @Override
                public boolean isDirectBufferPooled() {
                    return false;
                }
            };

    /// Netty's own ids depend on the machine, and determine the order of a channel group.
    record Id(String asLongText) implements ChannelId {
        static Id next() {
            return new Id(Integer.toString(World.current().network.nextNumber()));
        }

        @Override
        public String asShortText() {
            return asLongText;
        }

        @Override
        public int compareTo(ChannelId other) {
            return asLongText.compareTo(other.asLongText());
        }
    }

    SocketConfig(Channel channel) {
        super(channel);
        setAllocator(HEAP);
    }

    @Override
    public <T> boolean setOption(ChannelOption<T> option, T value) {
        return OF_KERNEL.contains(option) || super.setOption(option, value);
    }
}
