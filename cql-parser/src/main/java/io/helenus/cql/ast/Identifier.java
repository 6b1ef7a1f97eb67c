package io.helenus.cql.ast;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The name of a column, table, keyspace, type, field, function, role or similar. `text` is the normalized name: lower
/// case if it was unquoted, and as written if it was in double quotes.
public record Identifier(String text, Position position) {
    public Identifier {
        Objects.requireNonNull(text);
        Objects.requireNonNull(position);
    }

    public static Identifier of(String text) {
        return new Identifier(text, Position.NONE);
    }

    /// Names are equal by their text alone, see the package.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Identifier that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
