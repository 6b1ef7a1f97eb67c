package io.helenus.engine.paxos;

import org.jspecify.annotations.Nullable;

/// An acceptor's response to a Paxos request.
///
/// @param isGranted whether it takes part, and from now on in no earlier ballot
/// @param state before that
/// @param rows what it has of those that it was asked for; null if that was not wanted, or did not work
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record Promise(boolean isGranted, PaxosState state, byte @Nullable [] rows) {
    public Promise(boolean isGranted, PaxosState state) {
        this(isGranted, state, null);
    }
}
