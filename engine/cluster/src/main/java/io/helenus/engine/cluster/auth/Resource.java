package io.helenus.engine.cluster.auth;

import static io.helenus.engine.cluster.auth.Permission.ALTER;
import static io.helenus.engine.cluster.auth.Permission.AUTHORIZE;
import static io.helenus.engine.cluster.auth.Permission.CREATE;
import static io.helenus.engine.cluster.auth.Permission.DESCRIBE;
import static io.helenus.engine.cluster.auth.Permission.DROP;
import static io.helenus.engine.cluster.auth.Permission.EXECUTE;
import static io.helenus.engine.cluster.auth.Permission.MODIFY;
import static io.helenus.engine.cluster.auth.Permission.SELECT;
import static io.helenus.engine.cluster.auth.Permission.SELECT_MASKED;
import static io.helenus.engine.cluster.auth.Permission.UNMASK;

import io.helenus.engine.schema.FunctionSignature;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import io.helenus.engine.schema.SchemaNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Something that permissions are granted on. Resources form four trees (data, roles, functions, MBeans), and a grant
/// covers everything below its resource. A system keyspace is a root of its own, so that a grant on ALL KEYSPACES does
/// not reach the password hashes. The parent and the hash code are precomputed, so a check allocates nothing.
public final class Resource implements Comparable<Resource> {
    public static final Resource ALL_KEYSPACES = of(Kind.ALL_KEYSPACES, "", "", List.of());
    public static final Resource ALL_ROLES = of(Kind.ALL_ROLES, "", "", List.of());
    public static final Resource ALL_FUNCTIONS = of(Kind.ALL_FUNCTIONS, "", "", List.of());
    public static final Resource ALL_MBEANS = of(Kind.ALL_MBEANS, "", "", List.of());

    /// The metadata log stores the ordinal, so add constants only at the end.
    public enum Kind {
        ALL_KEYSPACES,
        KEYSPACE,
        ALL_TABLES,
        TABLE,
        ALL_ROLES,
        ROLE,
        ALL_FUNCTIONS,
        KEYSPACE_FUNCTIONS,
        FUNCTION,
        ALL_MBEANS,
        MBEAN;

        /// The permissions that can be granted on a resource of this kind.
        public Set<Permission> applicablePermissions() {
            Set<Permission> permissions =
                    switch (this) {
                        case ALL_KEYSPACES, KEYSPACE, ALL_TABLES, TABLE ->
                                EnumSet.of(
                                        CREATE, ALTER, DROP, SELECT, MODIFY, UNMASK, SELECT_MASKED);
                        case ALL_ROLES, ROLE -> EnumSet.of(CREATE, ALTER, DROP, DESCRIBE);
                        case ALL_FUNCTIONS, KEYSPACE_FUNCTIONS, FUNCTION ->
                                EnumSet.of(CREATE, ALTER, DROP, EXECUTE);
                        case ALL_MBEANS, MBEAN -> EnumSet.of(SELECT, MODIFY, DESCRIBE, EXECUTE);
                    };
            permissions.add(AUTHORIZE);
            if (this == TABLE || this == ROLE || this == FUNCTION) {
                permissions.remove(CREATE); // it exists already
            }
            return permissions;
        }
    }

    private final Kind kind;
    private final String keyspace;
    private final String name;
    private final List<String> argumentTypes;
    private final @Nullable Resource parent;
    private final int hash;

    private Resource(
            Kind kind,
            String keyspace,
            String name,
            List<String> argumentTypes,
            @Nullable Resource parent) {
        this.kind = kind;
        this.keyspace = keyspace;
        this.name = name;
        this.argumentTypes = List.copyOf(argumentTypes);
        this.parent = parent;
        hash =
                ((kind.ordinal() * 31 + keyspace.hashCode()) * 31 + name.hashCode()) * 31
                        + argumentTypes.hashCode();
    }

    /// The parts that the kind does not have are empty.
    public static Resource of(Kind kind, String keyspace, String name, List<String> argumentTypes) {
        Resource parent =
                switch (kind) {
                    case ALL_KEYSPACES, ALL_ROLES, ALL_FUNCTIONS, ALL_MBEANS -> null;
                    case KEYSPACE -> SchemaNames.isSystem(keyspace) ? null : ALL_KEYSPACES;
                    case ALL_TABLES -> keyspace(keyspace);
                    case TABLE -> allTables(keyspace);
                    case ROLE -> ALL_ROLES;
                    case KEYSPACE_FUNCTIONS -> ALL_FUNCTIONS;
                    case FUNCTION -> functions(keyspace);
                    case MBEAN -> ALL_MBEANS;
                };
        return new Resource(kind, keyspace, name, argumentTypes, parent);
    }

    public static Resource keyspace(String keyspace) {
        return of(Kind.KEYSPACE, keyspace, "", List.of());
    }

    public static Resource allTables(String keyspace) {
        return of(Kind.ALL_TABLES, keyspace, "", List.of());
    }

    public static Resource table(String keyspace, String table) {
        return of(Kind.TABLE, keyspace, table, List.of());
    }

    public static Resource role(String role) {
        return of(Kind.ROLE, "", role, List.of());
    }

    /// All functions and aggregates of a keyspace.
    public static Resource functions(String keyspace) {
        return of(Kind.KEYSPACE_FUNCTIONS, keyspace, "", List.of());
    }

    /// One function or aggregate.
    public static Resource function(String keyspace, FunctionSignature signature) {
        return of(Kind.FUNCTION, keyspace, signature.name(), signature.argumentTypes());
    }

    /// @param name an object name, or a pattern of them
    public static Resource mbean(String name) {
        return of(Kind.MBEAN, "", name, List.of());
    }

    /// The resources that a schema change brings into being, on which its author gets all permissions.
    public static List<Resource> createdBy(SchemaChange change) {
        return change.kind() == SchemaChange.Kind.CREATED ? subjectsOf(change) : List.of();
    }

    /// The resources that a schema change removes. Each table and function of a dropped keyspace has a change of its own.
    static List<Resource> droppedBy(SchemaChange change) {
        if (change.kind() != SchemaChange.Kind.DROPPED) {
            return List.of();
        }
        List<Resource> dropped = new ArrayList<>(subjectsOf(change));
        if (change.target() == SchemaChange.Target.KEYSPACE) {
            dropped.add(allTables(change.keyspace()));
        }
        return dropped;
    }

    private static List<Resource> subjectsOf(SchemaChange change) {
        String keyspace = change.keyspace();
        return switch (change.target()) {
            case KEYSPACE -> List.of(keyspace(keyspace), functions(keyspace));
            case TABLE -> List.of(table(keyspace, change.name()));
            case FUNCTION, AGGREGATE ->
                    List.of(of(Kind.FUNCTION, keyspace, change.name(), change.argumentTypes()));
            case TYPE -> List.of();
        };
    }

    public Kind kind() {
        return kind;
    }

    /// Empty if the resource is in no keyspace.
    public String keyspace() {
        return keyspace;
    }

    /// The name of a table, role, function or MBean; otherwise empty.
    public String name() {
        return name;
    }

    /// The argument types of a function, as CQL names them.
    public List<String> argumentTypes() {
        return argumentTypes;
    }

    public @Nullable Resource parent() {
        return parent;
    }

    /// Whether this is the other resource or one of its ancestors.
    public boolean covers(Resource other) {
        for (Resource each = other; each != null; each = each.parent) {
            if (equals(each)) {
                return true;
            }
        }
        return false;
    }

    /// Whether this is a system keyspace, or tables of one.
    public boolean isInSystemKeyspace() {
        return (kind == Kind.KEYSPACE || kind == Kind.ALL_TABLES || kind == Kind.TABLE)
                && SchemaNames.isSystem(keyspace);
    }

    /// False for a keyspace, table or function that the schema does not have; true for all other resources.
    public boolean existsIn(Schema schema) {
        KeyspaceSchema found = schema.keyspace(keyspace);
        return switch (kind) {
            case KEYSPACE, ALL_TABLES, KEYSPACE_FUNCTIONS -> found != null;
            case TABLE -> found != null && found.table(name) != null;
            case FUNCTION -> {
                FunctionSignature signature = new FunctionSignature(name, argumentTypes);
                yield found != null
                        && (found.functions().functions().containsKey(signature)
                                || found.functions().aggregates().containsKey(signature));
            }
            case ALL_KEYSPACES, ALL_ROLES, ROLE, ALL_FUNCTIONS, ALL_MBEANS, MBEAN -> true;
        };
    }

    /// The name in `system_auth`, such as `data/ks/t`.
    ///
    /// @param argumentClasses the argument types of a function, as Cassandra's class names
    public String path(List<String> argumentClasses) {
        return switch (kind) {
            case ALL_KEYSPACES -> "data";
            case KEYSPACE -> "data/" + keyspace;
            case ALL_TABLES -> "data/" + keyspace + "/*";
            case TABLE -> "data/" + keyspace + "/" + name;
            case ALL_ROLES -> "roles";
            case ROLE -> "roles/" + name;
            case ALL_FUNCTIONS -> "functions";
            case KEYSPACE_FUNCTIONS -> "functions/" + keyspace;
            case FUNCTION ->
                    "functions/%s/%s[%s]"
                            .formatted(keyspace, name, String.join("^", argumentClasses));
            case ALL_MBEANS -> "mbean";
            case MBEAN -> "mbean/" + name;
        };
    }

    @Override
    public int compareTo(Resource other) {
        int order = kind.compareTo(other.kind);
        if (order == 0) {
            order = keyspace.compareTo(other.keyspace);
        }
        if (order == 0) {
            order = SchemaNames.BYTE_ORDER.compare(name, other.name);
        }
        return order != 0 || kind != Kind.FUNCTION
                ? order
                : new FunctionSignature(name, argumentTypes)
                        .compareTo(new FunctionSignature(other.name, other.argumentTypes));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Resource that
                && hash == that.hash
                && kind == that.kind
                && keyspace.equals(that.keyspace)
                && name.equals(that.name)
                && (kind != Kind.FUNCTION || argumentTypes.equals(that.argumentTypes));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /// The name in errors and in LIST PERMISSIONS, such as `<table ks.t>`.
    @Override
    public String toString() {
        return switch (kind) {
            case ALL_KEYSPACES -> "<all keyspaces>";
            case KEYSPACE -> "<keyspace " + keyspace + ">";
            case ALL_TABLES -> "<all tables in " + keyspace + ">";
            case TABLE -> "<table " + keyspace + "." + name + ">";
            case ALL_ROLES -> "<all roles>";
            case ROLE -> "<role " + name + ">";
            case ALL_FUNCTIONS -> "<all functions>";
            case KEYSPACE_FUNCTIONS -> "<all functions in " + keyspace + ">";
            case FUNCTION ->
                    "<function %s.%s(%s)>"
                            .formatted(keyspace, name, String.join(", ", argumentTypes));
            case ALL_MBEANS -> "<all mbeans>";
            case MBEAN -> "<mbean " + name + ">";
        };
    }
}
