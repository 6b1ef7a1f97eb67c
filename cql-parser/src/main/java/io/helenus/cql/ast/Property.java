package io.helenus.cql.ast;

import java.util.List;

/// One `name = value` of a WITH clause, with its value uninterpreted. A clause keeps its order and has no duplicate
/// names. The parser does not check whether a name is known.
public record Property(Identifier name, Value value) {
    /// What stands right of the equals sign.
    public sealed interface Value {}

    /// A constant: `0.1`, `'text'`, `true`.
    public record Scalar(Term.Literal literal) implements Value {}

    /// A word of the language without quotes, as written: `ALL`.
    public record Word(String text) implements Value {}

    /// `{'key': 'value', …}` of constants, possibly empty, in order, no key twice.
    public record MapValue(List<Entry> entries) implements Value {
        public MapValue {
            entries = List.copyOf(entries);
        }
    }

    /// One entry of a map.
    public record Entry(Term.Literal key, Term.Literal value) {}

    /// A map of which at least one value is a map or a list.
    public record NestedMap(List<Member> members) implements Value {
        public NestedMap {
            members = List.copyOf(members);
        }
    }

    /// One entry of a [NestedMap].
    public record Member(Term.Literal key, Value value) {}

    /// `['a', …]`, which occurs only in a [NestedMap].
    public record ListValue(List<Term.Literal> items) implements Value {
        public ListValue {
            items = List.copyOf(items);
        }
    }
}
