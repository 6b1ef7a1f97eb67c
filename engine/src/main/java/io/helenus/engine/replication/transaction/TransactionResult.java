package io.helenus.engine.replication.transaction;

/// The outcome of a transaction that has committed.
///
/// @param result of the evaluation that counted; the last one, unless this is a replay
/// @param isReplay whether an earlier request with the same token had committed, so that nothing was evaluated
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TransactionResult(byte[] result, boolean isReplay) {}
