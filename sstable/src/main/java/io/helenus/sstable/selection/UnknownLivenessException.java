package io.helenus.sstable.selection;

/// A reversed [ElementSkipCursor] has skipped elements that may decide whether their row exists. The caller repeats
/// the read without skipping. This is expected control flow, so it has no stack trace.
public final class UnknownLivenessException extends RuntimeException {
    UnknownLivenessException() {
        super("skipped elements may keep a row alive", null, false, false);
    }
}
