package io.helenus.engine.cluster.auth;

import io.helenus.engine.schema.AggregateSchema;
import io.helenus.engine.schema.FunctionSchema;
import io.helenus.engine.schema.FunctionSignature;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.ElementWriter;
import io.helenus.engine.types.value.Wire;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The tables of `system_auth`, computed from the role catalog with the rows that Cassandra would store. Any thread.
public final class AuthTables {
    /// By token, partition key and clustering. All keys are one or two texts.
    private static final Comparator<byte[] @Nullable []> KEY_ORDER =
            Comparator.<byte[] @Nullable []>comparingLong(
                            row -> Murmur3Token.of(row[0], 0, row[0].length))
                    .thenComparing(row -> row[0], Arrays::compareUnsigned)
                    .thenComparing(row -> row[1], Arrays::compareUnsigned);

    private final Supplier<RoleCatalog> catalog;
    private final Supplier<Schema> schema;

    /// Adds the rows of one table, with values in the order of [TableSchema#columns].
    private interface Rows {
        void addTo(List<byte[] @Nullable []> rows, RoleCatalog catalog);
    }

    private interface RoleRows {
        void addTo(List<byte[] @Nullable []> rows, Role role);
    }

    private AuthTables(Supplier<RoleCatalog> catalog, Supplier<Schema> schema) {
        this.catalog = catalog;
        this.schema = schema;
    }

    public static List<VirtualTable> of(Supplier<RoleCatalog> catalog, Supplier<Schema> schema) {
        return new AuthTables(catalog, schema).tables();
    }

    private List<VirtualTable> tables() {
        return List.of(
                perRole("roles", AuthTables::role),
                perRole("role_members", AuthTables::memberships),
                perRole("role_permissions", this::permissions),
                perRole("resource_role_permissons_index", this::permissionIndex),
                perRole(
                        "network_permissions",
                        (rows, role) -> restriction(rows, role, role.datacenters())),
                perRole(
                        "cidr_permissions",
                        (rows, role) -> restriction(rows, role, role.cidrGroups())),
                table("identity_to_role", AuthTables::identities),
                table("cidr_groups", AuthTables::cidrGroups));
    }

    private VirtualTable perRole(String name, RoleRows ofRole) {
        return table(
                name,
                (rows, all) -> all.roles().values().forEach(role -> ofRole.addTo(rows, role)));
    }

    private VirtualTable table(String name, Rows source) {
        TableSchema table =
                Objects.requireNonNull(schema.get().table(SchemaNames.SYSTEM_AUTH, name));
        return new VirtualTable() {
            @Override
            public TableSchema schema() {
                return table;
            }

            @Override
            public void rows(RowConsumer consumer) {
                List<byte[] @Nullable []> rows = new ArrayList<>();
                source.addTo(rows, catalog.get());
                rows.sort(KEY_ORDER);
                rows.forEach(consumer::row);
            }

            /// All rows are built and sorted for each read, which can be too slow for an event loop.
            @Override
            public boolean waitsForDisk() {
                return true;
            }
        };
    }

    private static void role(List<byte[] @Nullable []> rows, Role role) {
        rows.add(
                new byte[][] {
                    Wire.text(role.name()),
                    Wire.bool(role.canLogin()),
                    Wire.bool(role.superuser()),
                    Wire.textOrNull(role.passwordHash()),
                    role.memberOf().isEmpty() ? null : set(role.memberOf())
                });
    }

    private static void memberships(List<byte[] @Nullable []> rows, Role member) {
        member.memberOf().forEach(role -> rows.add(texts(role, member.name())));
    }

    private void permissions(List<byte[] @Nullable []> rows, Role role) {
        role.grants()
                .forEach((resource, permissions) ->
                        rows.add(
                                new byte[][] {
                                    Wire.text(role.name()),
                                    Wire.text(path(resource)),
                                    set(permissions.stream().map(Permission::name).toList())
                                }));
    }

    private void permissionIndex(List<byte[] @Nullable []> rows, Role role) {
        role.grants().keySet().forEach(resource -> rows.add(texts(path(resource), role.name())));
    }

    private static void restriction(
            List<byte[] @Nullable []> rows, Role role, Collection<String> names) {
        if (!names.isEmpty()) {
            rows.add(
                    new byte[][] {
                        Wire.text(Resource.role(role.name()).path(List.of())), set(names)
                    });
        }
    }

    private static void identities(List<byte[] @Nullable []> rows, RoleCatalog catalog) {
        catalog.identities().forEach((identity, role) -> rows.add(texts(identity, role)));
    }

    private static void cidrGroups(List<byte[] @Nullable []> rows, RoleCatalog catalog) {
        catalog.cidrGroups()
                .forEach((name, cidrs) -> rows.add(new byte[][] {Wire.text(name), cidrs(cidrs)}));
    }

    private static byte[] cidrs(List<Cidr> cidrs) {
        ByteWriter out = new ByteWriter();
        int at = ElementWriter.beginCollection(out);
        for (Cidr cidr : cidrs.stream().sorted().toList()) {
            ByteWriter tuple = new ByteWriter();
            ElementWriter.write(tuple, Wire.inet(cidr.network()));
            tuple.writeInt(Short.BYTES).writeShort(cidr.prefixLength());
            ElementWriter.write(out, tuple.toArray());
        }
        ElementWriter.endCollection(out, at, cidrs.size());
        return out.toArray();
    }

    private String path(Resource resource) {
        KeyspaceSchema keyspace = schema.get().keyspace(resource.keyspace());
        List<CqlType> types = List.of();
        if (keyspace != null && resource.kind() == Resource.Kind.FUNCTION) {
            var signature = new FunctionSignature(resource.name(), resource.argumentTypes());
            FunctionSchema function = keyspace.functions().functions().get(signature);
            AggregateSchema aggregate = keyspace.functions().aggregates().get(signature);
            if (function != null) {
                types = function.argumentTypes();
            } else if (aggregate != null) {
                types = aggregate.argumentTypes();
            }
        }
        return resource.path(types.stream().map(CqlType::className).toList());
    }

    private static byte[] @Nullable [] texts(String first, String second) {
        return new byte[][] {Wire.text(first), Wire.text(second)};
    }

    private static byte[] set(Collection<String> texts) {
        return Wire.texts(texts.stream().sorted(SchemaNames.BYTE_ORDER).toList());
    }
}
