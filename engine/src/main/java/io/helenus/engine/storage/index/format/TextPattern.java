package io.helenus.engine.storage.index.format;

import java.util.Arrays;

/// The pattern of a LIKE restriction. Immutable; its array must not be modified.
public final class TextPattern {
    /// Where a value has the text.
    public enum Kind {
        PREFIX("'<term>%'"),
        SUFFIX("'%<term>'"),
        CONTAINS("'%<term>%'"),
        MATCHES("'<term>'");

        private final String form;

        Kind(String form) {
            this.form = form;
        }

        /// As Apache Cassandra writes it in errors.
        public String form() {
            return form;
        }
    }

    private static final byte WILDCARD = '%';

    private final Kind kind;
    private final byte[] text;

    TextPattern(Kind kind, byte[] text) {
        this.kind = kind;
        this.text = text;
    }

    public Kind kind() {
        return kind;
    }

    /// Without the wildcards at its ends; one within it stands for itself.
    public byte[] text() {
        return text;
    }

    /// @param pattern as it stands behind LIKE
    public static TextPattern of(byte[] pattern) {
        int start = pattern.length > 0 && pattern[0] == WILDCARD ? 1 : 0;
        int end = pattern.length;
        boolean isOpen = end > start && pattern[end - 1] == WILDCARD;
        Kind kind;
        if (start > 0) {
            kind = isOpen ? Kind.CONTAINS : Kind.SUFFIX;
        } else {
            kind = isOpen ? Kind.PREFIX : Kind.MATCHES;
        }
        return new TextPattern(kind, Arrays.copyOfRange(pattern, start, isOpen ? end - 1 : end));
    }

    /// Whether a value has another text where this one has its own.
    public boolean isMet(byte[] value, byte[] wanted) {
        int spare = value.length - wanted.length;
        return spare >= 0
                && switch (kind) {
                    case PREFIX -> isAt(value, 0, wanted);
                    case SUFFIX -> isAt(value, spare, wanted);
                    case MATCHES -> spare == 0 && isAt(value, 0, wanted);
                    case CONTAINS -> isWithin(value, spare, wanted);
                };
    }

    private static boolean isWithin(byte[] value, int spare, byte[] wanted) {
        for (int i = 0; i <= spare; i++) {
            if (isAt(value, i, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAt(byte[] value, int at, byte[] wanted) {
        return Arrays.equals(value, at, at + wanted.length, wanted, 0, wanted.length);
    }
}
