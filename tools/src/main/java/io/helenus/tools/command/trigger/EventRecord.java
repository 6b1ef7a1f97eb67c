package io.helenus.tools.command.trigger;

/// One element of an event's `Records`.
///
/// @param id what the endpoint reports as `itemIdentifier`
/// @param micros the change time
/// @param json in UTF-8
@SuppressWarnings("ArrayRecordComponent")
public record EventRecord(String id, long micros, byte[] json) {}
