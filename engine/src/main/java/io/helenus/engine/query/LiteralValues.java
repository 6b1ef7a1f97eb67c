package io.helenus.engine.query;

import org.jspecify.annotations.Nullable;

/// The text and the serialized literals of a statement that runs with a shared plan. Immutable.
public final class LiteralValues {
    private final String text;
    private final byte[] @Nullable [] values;

    /// Takes ownership of the values.
    public LiteralValues(String text, byte[] @Nullable [] values) {
        this.text = text;
        this.values = values;
    }

    public String text() {
        return text;
    }

    public byte @Nullable [] value(int slot) {
        return values[slot];
    }
}
