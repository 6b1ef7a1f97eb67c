package io.helenus.gossip.ring;

import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// A ring change in progress: it is committed, but not complete until its data has been streamed.
public sealed interface RingChange {
    /// The ring as it is when the change is finished.
    ///
    /// @throws IllegalArgumentException if it does not fit the ring, saying why
    Ring applyTo(Ring ring);

    /// The change that leads back to a ring from the result of applying this one to it.
    default RingChange inverse(Ring ring) {
        return switch (this) {
            case Join join -> new Leave(join.member.hostId());
            case Leave(UUID hostId) -> new Join(ring.require(hostId), ring.tokensOf(hostId));
            case Replace(UUID replaced, Member member) ->
                    new Replace(member.hostId(), ring.require(replaced));
            case Move move -> new Move(move.hostId, ring.tokensOf(move.hostId));
            case Group(Set<UUID> removed, Ring added) ->
                    new Group(
                            added.members().stream()
                                    .map(Member::hostId)
                                    .collect(Collectors.toSet()),
                            ring.filter(member -> removed.contains(member.hostId())));
        };
    }

    /// A new member comes, with tokens of its own.
    @SuppressWarnings("ArrayRecordComponent") // copied in and out; equality is by value below
    record Join(Member member, long[] tokens) implements RingChange {
        public Join {
            tokens = tokens.clone();
        }

        @Override
        public long[] tokens() {
            return tokens.clone();
        }

        @Override
        public Ring applyTo(Ring ring) {
            return ring.with(member, tokens);
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Join other
                    && member.equals(other.member)
                    && Arrays.equals(tokens, other.tokens);
        }

        @Override
        public int hashCode() {
            return 31 * member.hashCode() + Arrays.hashCode(tokens);
        }
    }

    /// A member goes, alive or dead; others take over its ranges.
    record Leave(UUID hostId) implements RingChange {
        @Override
        public Ring applyTo(Ring ring) {
            return ring.without(hostId);
        }
    }

    /// A new member takes the place of a dead one, with its tokens. It may have its address, too.
    record Replace(UUID replaced, Member member) implements RingChange {
        @Override
        public Ring applyTo(Ring ring) {
            long[] tokens = ring.tokensOf(replaced);
            return ring.without(replaced).with(member, tokens);
        }
    }

    /// A member gets other tokens.
    @SuppressWarnings("ArrayRecordComponent") // copied in and out; equality is by value below
    record Move(UUID hostId, long[] tokens) implements RingChange {
        public Move {
            tokens = tokens.clone();
        }

        @Override
        public long[] tokens() {
            return tokens.clone();
        }

        @Override
        public Ring applyTo(Ring ring) {
            Member member = ring.require(hostId);
            return ring.without(hostId).with(member, tokens);
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Move other
                    && hostId.equals(other.hostId)
                    && Arrays.equals(tokens, other.tokens);
        }

        @Override
        public int hashCode() {
            return 31 * hostId.hashCode() + Arrays.hashCode(tokens);
        }
    }

    /// Several members join, leave or get other tokens in one step. The rings in between never exist, so they add no
    /// pending replicas.
    ///
    /// @param removed the members that leave or get other tokens
    /// @param added the members that join or get other tokens, with their new tokens
    record Group(Set<UUID> removed, Ring added) implements RingChange {
        public Group {
            removed = Set.copyOf(removed);
        }

        @Override
        public Ring applyTo(Ring ring) {
            Ring.Builder next = Ring.builder();
            for (Member member : ring.members()) {
                if (!removed.contains(member.hostId())) {
                    next.add(member, ring.tokensOf(member.hostId()));
                }
            }
            added.members().forEach(member -> next.add(member, added.tokensOf(member.hostId())));
            return next.build();
        }
    }
}
