package io.helenus.engine.schema;

import io.helenus.engine.types.UserType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A schema change as reported to clients: as the result of the statement, and as an event to registered connections.
///
/// @param name of the changed object in the keyspace; empty if the keyspace itself changed
/// @param argumentTypes of a function or aggregate
public record SchemaChange(
        Kind kind, Target target, String keyspace, String name, List<String> argumentTypes) {
    /// What happened.
    public enum Kind {
        CREATED,
        UPDATED,
        DROPPED
    }

    /// What it happened to.
    public enum Target {
        KEYSPACE,
        TABLE,
        TYPE,
        FUNCTION,
        AGGREGATE
    }

    public SchemaChange {
        argumentTypes = List.copyOf(argumentTypes);
    }

    static SchemaChange of(Kind kind, Target target, String keyspace, String name) {
        return new SchemaChange(kind, target, keyspace, name, List.of());
    }

    static SchemaChange ofKeyspace(Kind kind, String keyspace) {
        return of(kind, Target.KEYSPACE, keyspace, "");
    }

    static SchemaChange ofFunction(Kind kind, FunctionSchema function) {
        return of(kind, Target.FUNCTION, function.keyspace(), function.signature());
    }

    static SchemaChange ofAggregate(Kind kind, AggregateSchema aggregate) {
        return of(kind, Target.AGGREGATE, aggregate.keyspace(), aggregate.signature());
    }

    private static SchemaChange of(
            Kind kind, Target target, String keyspace, FunctionSignature signature) {
        return new SchemaChange(
                kind, target, keyspace, signature.name(), signature.argumentTypes());
    }

    /// All that differs, in the order in which a client can follow: what is created after what it
    /// is made of, what is dropped before.
    public static List<SchemaChange> between(Schema before, Schema after) {
        List<SchemaChange> changes = new ArrayList<>();
        Set<String> names = new TreeSet<>(SchemaNames.BYTE_ORDER);
        before.keyspacesNotIn(after).forEach(keyspace -> names.add(keyspace.name()));
        after.keyspacesNotIn(before).forEach(keyspace -> names.add(keyspace.name()));
        for (String name : names) {
            KeyspaceSchema old = before.keyspace(name);
            KeyspaceSchema now = after.keyspace(name);
            if (old == null && now != null) {
                changes.add(ofKeyspace(Kind.CREATED, name));
                contents(KeyspaceSchema.empty(name, now.replication(), true), now, changes);
            } else if (old != null && now == null) {
                contents(old, KeyspaceSchema.empty(name, old.replication(), true), changes);
                changes.add(ofKeyspace(Kind.DROPPED, name));
            } else if (old != null && now != null) {
                boolean altered =
                        !old.replication().equals(now.replication())
                                || old.durableWrites() != now.durableWrites();
                if (altered) {
                    changes.add(ofKeyspace(Kind.UPDATED, name));
                }
                contents(old, now, changes);
            }
        }
        return changes;
    }

    private static void contents(
            KeyspaceSchema old, KeyspaceSchema now, List<SchemaChange> changes) {
        changes.addAll(now.functions().changesTo(old.functions(), Kind.DROPPED).reversed());
        diff(Target.TABLE, Kind.DROPPED, now, old, changes);
        diff(Target.TYPE, Kind.DROPPED, now, old, changes);
        diff(Target.TYPE, Kind.CREATED, old, now, changes);
        diff(Target.TYPE, Kind.UPDATED, old, now, changes);
        changes.addAll(old.functions().changesTo(now.functions(), Kind.CREATED));
        changes.addAll(old.functions().changesTo(now.functions(), Kind.UPDATED));
        diff(Target.TABLE, Kind.CREATED, old, now, changes);
        diff(Target.TABLE, Kind.UPDATED, old, now, changes);
    }

    /// What the second has and the first has not, or has differently.
    private static void diff(
            Target target,
            Kind kind,
            KeyspaceSchema without,
            KeyspaceSchema with,
            List<SchemaChange> changes) {
        if (target == Target.TABLE) {
            for (TableSchema table : with.tablesNotIn(without)) {
                if (isOfKind(kind, without.table(table.name()), table)) {
                    changes.add(of(kind, target, with.name(), table.name()));
                }
            }
            return;
        }
        for (UserType type : with.types().values()) {
            if (isOfKind(kind, without.type(type.name()), type)) {
                changes.add(of(kind, target, with.name(), type.name()));
            }
        }
    }

    static boolean isOfKind(Kind kind, @Nullable Object other, Object value) {
        return kind == Kind.UPDATED ? other != null && !isSame(other, value) : other == null;
    }

    /// Clients do not see a table's incarnation, so a `TRUNCATE` sends them no event.
    private static boolean isSame(Object one, Object other) {
        return one instanceof TableSchema old
                        && other instanceof TableSchema now
                        && old.incarnation() != now.incarnation()
                ? old.withIncarnation(now.incarnation()).equals(now)
                : one.equals(other);
    }
}
