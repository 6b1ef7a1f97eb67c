package io.helenus.engine.replication.transaction;

/// Makes the retry of a transaction safe.
///
/// @param token chosen by the client
/// @param request the statement and its values, in any encoding that is the same for a retry on every node
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RequestToken(byte[] token, byte[] request) {}
