package io.helenus.engine.cluster.auth;

import io.helenus.engine.schema.AggregateSchema;
import io.helenus.engine.schema.FunctionSchema;
import io.helenus.engine.schema.FunctionSignature;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.ComputedTable;
import io.helenus.engine.schema.system.VirtualRows;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.ElementWriter;
import io.helenus.engine.types.value.Wire;
import io.helenus.sstable.model.ByteWriter;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// The tables of `system_auth`, computed from the role catalog with the rows that Cassandra would store. Any thread.
public final class AuthTables {

    private final Supplier<RoleCatalog> catalog;
    private final Supplier<Schema> schema;

    private AuthTables(Supplier<RoleCatalog> catalog, Supplier<Schema> schema) {
        this.catalog = catalog;
        this.schema = schema;
    }

    public static List<VirtualTable> of(Supplier<RoleCatalog> catalog, Supplier<Schema> schema) {
        return new AuthTables(catalog, schema).tables();
    }

    private List<VirtualTable> tables() {
        return List.of(
                byRole("roles", AuthTables::role),
                perRole("role_members", AuthTables::memberships),
                byRole("role_permissions", this::permissions),
                perRole("resource_role_permissons_index", this::permissionIndex),
                perRole(
                        "network_permissions",
                        (rows, role) -> restriction(rows, role, "dcs", role.datacenters())),
                perRole(
                        "cidr_permissions",
                        (rows, role) -> restriction(rows, role, "cidr_groups", role.cidrGroups())),
                table("identity_to_role", AuthTables::identities),
                table("cidr_groups", AuthTables::cidrGroups));
    }

    /// A table whose partition key is the role's name.
    private VirtualTable byRole(String name, BiConsumer<VirtualRows, Role> ofRole) {
        return table(
                name,
                (rows, all) ->
                        rows.groups(all.roles(), (role, group) -> ofRole.accept(group, role)));
    }

    private VirtualTable perRole(String name, BiConsumer<VirtualRows, Role> ofRole) {
        return table(
                name,
                (rows, all) -> all.roles().values().forEach(role -> ofRole.accept(rows, role)));
    }

    private VirtualTable table(String name, BiConsumer<VirtualRows, RoleCatalog> source) {
        TableSchema table =
                Objects.requireNonNull(schema.get().table(SchemaNames.SYSTEM_AUTH, name));
        // Building and sorting all rows can be too slow for an event loop.
        return ComputedTable.of(table, rows -> source.accept(rows, catalog.get())).blocking();
    }

    private static void role(VirtualRows rows, Role role) {
        rows.add()
                .text("role", role.name())
                .set("can_login", Wire.bool(role.canLogin()))
                .set("is_superuser", Wire.bool(role.superuser()))
                .text("salted_hash", role.passwordHash())
                .set("member_of", role.memberOf().isEmpty() ? null : set(role.memberOf()));
    }

    private static void memberships(VirtualRows rows, Role member) {
        member.memberOf()
                .forEach(role -> rows.add().text("role", role).text("member", member.name()));
    }

    private void permissions(VirtualRows rows, Role role) {
        role.listedGrants()
                .forEach((resource, permissions) ->
                        rows.add()
                                .text("role", role.name())
                                .text("resource", path(resource))
                                .set(
                                        "permissions",
                                        set(permissions.stream().map(ListedGrant::text).toList())));
    }

    private void permissionIndex(VirtualRows rows, Role role) {
        role.listedGrants()
                .keySet()
                .forEach(resource ->
                        rows.add().text("resource", path(resource)).text("role", role.name()));
    }

    private static void restriction(
            VirtualRows rows, Role role, String column, Collection<String> names) {
        if (!names.isEmpty()) {
            rows.add()
                    .text("role", Resource.role(role.name()).path(List.of()))
                    .set(column, set(names));
        }
    }

    private static void identities(VirtualRows rows, RoleCatalog catalog) {
        catalog.identities()
                .forEach((identity, role) ->
                        rows.add().text("identity", identity).text("role", role));
    }

    private static void cidrGroups(VirtualRows rows, RoleCatalog catalog) {
        catalog.cidrGroups()
                .forEach((name, cidrs) ->
                        rows.add().text("cidr_group", name).set("cidrs", cidrs(cidrs)));
    }

    private static byte[] cidrs(List<Cidr> cidrs) {
        return Wire.list(cidrs.stream().sorted().toList(), AuthTables::tuple);
    }

    private static byte[] tuple(Cidr cidr) {
        ByteWriter tuple = new ByteWriter();
        ElementWriter.write(tuple, Wire.inet(cidr.network()));
        return tuple.writeInt(Short.BYTES).writeShort(cidr.prefixLength()).toArray();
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

    private static byte[] set(Collection<String> texts) {
        return Wire.texts(texts.stream().sorted(SchemaNames.BYTE_ORDER).toList());
    }
}
