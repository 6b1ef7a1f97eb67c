package io.helenus.cql.advice;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads system tables for [Advisor], with the permissions of the user whose statement failed.
@FunctionalInterface
public interface SchemaQuery {
    /// Runs a SELECT. Returns its rows with their serialized cells, or no rows if it fails.
    List<List<@Nullable ByteBuffer>> rows(String select);
}
