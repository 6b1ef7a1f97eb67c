package io.helenus.engine.storage.index.format;

import io.helenus.engine.util.budget.Charge;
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
    private static final int OFFSETS_PER_CHARGE = 256;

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
        return isMet(value, 0, value.length, wanted);
    }

    /// Whether a value matches byte for byte.
    public boolean matches(byte[] array, int offset, int length) {
        return isMet(array, offset, length, text);
    }

    private boolean isMet(byte[] array, int offset, int length, byte[] wanted) {
        int last = offset + length - wanted.length;
        return last >= offset
                && switch (kind) {
                    case PREFIX -> isAt(array, offset, wanted);
                    case SUFFIX -> isAt(array, last, wanted);
                    case MATCHES -> last == offset && isAt(array, offset, wanted);
                    case CONTAINS -> isWithin(array, offset, last, wanted);
                };
    }

    private static boolean isWithin(byte[] array, int first, int last, byte[] wanted) {
        for (int i = first; i <= last; i++) {
            if ((i - first) % OFFSETS_PER_CHARGE == 0) {
                Charge.work(
                        (long) Math.min(OFFSETS_PER_CHARGE, last - i + 1)
                                * (1 + wanted.length / Long.BYTES));
            }
            if (isAt(array, i, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAt(byte[] value, int at, byte[] wanted) {
        return Arrays.equals(value, at, at + wanted.length, wanted, 0, wanted.length);
    }
}
