package io.helenus.engine.schema;

import io.helenus.cql.TableNames;
import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.schema.SchemaTransformation.AddColumns;
import io.helenus.engine.schema.SchemaTransformation.AddField;
import io.helenus.engine.schema.SchemaTransformation.AlterColumn;
import io.helenus.engine.schema.SchemaTransformation.AlterKeyspace;
import io.helenus.engine.schema.SchemaTransformation.AlterMask;
import io.helenus.engine.schema.SchemaTransformation.AlterOptions;
import io.helenus.engine.schema.SchemaTransformation.Annotate;
import io.helenus.engine.schema.SchemaTransformation.CreateAggregate;
import io.helenus.engine.schema.SchemaTransformation.CreateFunction;
import io.helenus.engine.schema.SchemaTransformation.CreateIndex;
import io.helenus.engine.schema.SchemaTransformation.CreateKeyspace;
import io.helenus.engine.schema.SchemaTransformation.CreateTable;
import io.helenus.engine.schema.SchemaTransformation.CreateType;
import io.helenus.engine.schema.SchemaTransformation.DropAggregate;
import io.helenus.engine.schema.SchemaTransformation.DropColumns;
import io.helenus.engine.schema.SchemaTransformation.DropFunction;
import io.helenus.engine.schema.SchemaTransformation.DropIndex;
import io.helenus.engine.schema.SchemaTransformation.DropKeyspace;
import io.helenus.engine.schema.SchemaTransformation.DropTable;
import io.helenus.engine.schema.SchemaTransformation.DropType;
import io.helenus.engine.schema.SchemaTransformation.FunctionTransformation;
import io.helenus.engine.schema.SchemaTransformation.RenameColumns;
import io.helenus.engine.schema.SchemaTransformation.RenameFields;
import io.helenus.engine.schema.SchemaTransformation.RenameTable;
import io.helenus.engine.schema.SchemaTransformation.Several;
import io.helenus.engine.schema.SchemaTransformation.TruncateTable;
import io.helenus.engine.schema.SchemaTransformation.UpdateRestore;
import io.helenus.engine.schema.options.DynamoOption;
import io.helenus.engine.schema.options.DynamoOption.OptionKey;
import io.helenus.engine.types.UserType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// Encodes transformations, and defines the format of whole schemas ([WholeSchemaCodec]). The metadata log stores these
/// bytes, and nodes exchange them. Types and options are written as text, names as UTF-8, so that a record is
/// self-describing. Integers are big-endian; `string` is an i32 length and UTF-8; `list` is an i32 count and items.
///
/// | part           | fields                                                                   |
/// |----------------|--------------------------------------------------------------------------|
/// | transformation | u8 format · u8 kind · string keyspace · fields of the kind ·             |
/// |                | in format 2 additions                                                    |
/// | 1, 2           | create, alter keyspace: params                                           |
/// | 3              | drop keyspace                                                            |
/// | 4              | create table: table                                                      |
/// | 5              | add columns: string table · list of column                               |
/// | 6              | drop columns: string table · list of dropped column                      |
/// | 7              | rename columns: string table · list of (string from · string to)         |
/// | 8              | alter options: string table · options                                    |
/// | 9              | drop table: string table                                                 |
/// | 10             | create type: user type                                                   |
/// | 11             | add field: string type · string field · string field type                |
/// | 12             | rename fields: string type · list of string                              |
/// | 13             | drop type: string type                                                   |
/// | 14             | create index, in format 2: string table · index                          |
/// | 15             | drop index, in format 2: string table · string index                     |
/// | 16             | create function, in format 2: u8 replaces · function                     |
/// | 17             | drop function, in format 2: function                                     |
/// | 18             | create aggregate, in format 2: u8 replaces · aggregate                   |
/// | 19             | drop aggregate, in format 2: aggregate                                   |
/// | 20             | alter mask, in format 2: string table · string column · mask             |
/// | 21             | update restore, in format 2: string table · restore                      |
/// | 22             | truncate table, in format 2: string table · i64 incarnation              |
/// | 23             | alter column, in format 3: string table · string column · attributes     |
/// | 24             | annotate, in format 3: subject · annotations                             |
/// | 25             | rename table, in format 4: string table · string new name                |
/// | 26             | several, in format 4: list of (i32 length · transformation)              |
/// | params         | map replication · u8 durable writes                                      |
/// | user type      | string name · list of (string field · string type)                       |
/// | table          | string name · u128 id · i32 next column id · options · list of column ·  |
/// |                | list of dropped column                                                   |
/// | column         | u16 id · string name · u8 kind · i16 position · u8 descending ·          |
/// |                | string type                                                              |
/// | dropped column | u16 id · string name · u8 kind · string type · i64 microseconds          |
/// | options        | list of (string name · u8 is a map · string value or map)                |
/// | map            | list of (string key · string value)                                      |
/// | keyspace       | string name · params · list of user type, inner ones first · list of     |
/// |                | table                                                                    |
/// | function       | string name · list of (string argument · string type) · string return    |
/// |                | type · u8 called on null input · string language · string body           |
/// | aggregate      | string name · list of string argument type · string state function ·     |
/// |                | string state type · string final function, or empty · string return type |
/// |                | · u8 has an initial state · i32 length · so many bytes                   |
/// | schema         | u8 format · i64 epoch · u128 version · list of keyspace ·                |
/// |                | in format 2 additions                                                    |
/// | additions      | list of (u128 table id · u8 tag · i32 length · so many bytes)            |
/// | 1 indexes      | i32 next index id · list of index                                        |
/// | index          | i32 id · string name · u8 kind · string target · map options             |
/// | 2 functions    | string keyspace · list of function · list of aggregate; the table id is 0 |
/// | 3 view         | u128 base table id · string base table · u8 has all columns · list of    |
/// |                | condition                                                                |
/// | condition      | list of u16 column id · u8 is a tuple · u8 operator ·                    |
/// |                | list of list of (i32 length · so many bytes) · string text of the values |
/// | 4 masks        | list of (u16 column id · mask); the table id is 0 if columns are added   |
/// | 5 returned     | nothing: a column has the number again that it had before it was         |
/// |                | dropped; the table id is 0 if columns are added                          |
/// | 6 restore      | string source keyspace · string source table · u128 its id · i64 moment  |
/// |                | and i64 start, in milliseconds · u128 coordinator · u8 status · i32 parts |
/// |                | · u128 their fingerprint · i64 their bytes · i64 all bytes · string message |
/// |                | · what [TableRestore] lists for its later versions                       |
/// | 7 incarnation  | i64 schema epoch at which the table's incarnation began, unless it is 0  |
/// | 8 attributes   | list of (u16 column id · attributes); table id 0 if columns are added    |
/// | 9 annotations  | string keyspace · list of (subject · annotations); the table id is 0     |
/// | 10 computed    | in format 4, instead of 3: its fields · u16 item column id · list of     |
/// | view           | (u16 column id · string attribute · i32 size limit) · list of string     |
/// | attributes     | list of (string kind · string operator · string operand · i32 length ·   |
/// |                | so many bytes) · annotations                                             |
/// | annotations    | string comment · string security label                                   |
/// | subject        | string user type, or empty · i32 field position, or -1                   |
/// | mask           | u8 is there · string keyspace · string function ·                        |
/// |                | list of (string type · u8 is not null · i32 length · so many bytes)      |
///
/// Additions hold the properties of tables and keyspaces that the first format cannot express. If there are none, the
/// first format is written, so that nodes of adjacent releases stay compatible for as long as possible and the schema
/// version, a hash over the transformations, is unchanged. A reader may skip unknown tags from 128 on. An unknown lower
/// tag, kind, option or type is rejected, because a newer release wrote it.
///
/// Format 3 has the layout of format 2. It is written only for constraints, annotations, and view conditions with a
/// negation. Format 4 has that layout too, and is written only for kinds 25 and 26, addition 10 and the table options `dynamodb`,
/// `original_name` and `former_column_names`. Format 5 has the same layout, and is written only for the sub-options
/// `stream_history` and `recovery_days` of `dynamodb`; format 6 likewise for `replicas` and `decision_scope`, and
/// format 7 for the key `auto_replication_factor` of a keyspace's replication, whose value is `up to N`, and for the
/// table option `replication` and the sub-option `pending_replicas`. Formats 3 to 7 need the feature levels 6 to 10.
public final class SchemaCodec {
    private static final int FORMAT_1 = 1;
    private static final int FORMAT_2 = 2;
    private static final int FORMAT_3 = 3;
    private static final int FORMAT_4 = 4;
    private static final int FORMAT_5 = 5;
    private static final int FORMAT_6 = 6;
    private static final int FORMAT_7 = 7;
    private static final int FORMAT = FORMAT_7;

    private SchemaCodec() {}

    public static byte[] encode(SchemaTransformation transformation) {
        SchemaOutput out = new SchemaOutput();
        int format = format(transformation);
        out.u8(format).u8(kind(transformation)).string(transformation.keyspace());
        switch (transformation) {
            case CreateKeyspace(_, var replication, boolean durable) ->
                    out.params(replication, durable);
            case AlterKeyspace(_, var replication, boolean durable) ->
                    out.params(replication, durable);
            case DropKeyspace _ -> {}
            case Several(var steps) ->
                    out.list(
                            steps.stream().map(SchemaCodec::encode).toList(),
                            (to, step) -> to.i32(step.length).raw(step));
            case CreateTable(TableSchema table) -> out.table(table);
            case AddColumns(_, String table, var columns, _) ->
                    out.string(table).list(columns, SchemaOutput::column);
            case DropColumns(_, String table, var columns) ->
                    out.string(table).list(columns, SchemaOutput::droppedColumn);
            case RenameColumns(_, String table, var renames) ->
                    out.string(table)
                            .list(
                                    renames,
                                    (to, rename) -> to.string(rename.from()).string(rename.to()));
            case AlterOptions(_, String table, TableOptions options) ->
                    out.string(table).options(options);
            case AlterMask(_, String table, String column, var mask) ->
                    MaskCodec.write(mask, out.string(table).string(column));
            case AlterColumn(_, String table, String column, var attributes) ->
                    out.string(table).string(column).attributes(attributes);
            case Annotate(_, var subject, var annotations) ->
                    out.subject(subject).annotations(annotations);
            case UpdateRestore(_, String table, var restore) -> restore.write(out.string(table));
            case TruncateTable(_, String table, long incarnation) ->
                    out.string(table).i64(incarnation);
            case RenameTable(_, String table, String to) -> out.string(table).string(to);
            case DropTable(_, String table) -> out.string(table);
            case CreateType(UserType type) -> out.userType(type);
            case AddField(_, String type, String field, var fieldType) ->
                    out.string(type).string(field).string(fieldType.cqlName());
            case RenameFields(_, String type, var names) ->
                    out.string(type).list(names, SchemaOutput::string);
            case DropType(_, String type) -> out.string(type);
            case CreateIndex(_, String table, IndexSchema index) ->
                    TableAdditions.write(out.string(table), index);
            case DropIndex(_, String table, String index) -> out.string(table).string(index);
            case CreateFunction(FunctionSchema function, boolean replaces) ->
                    FunctionCodec.write(function, out.bool(replaces));
            case DropFunction(FunctionSchema function) -> FunctionCodec.write(function, out);
            case CreateAggregate(AggregateSchema aggregate, boolean replaces) ->
                    FunctionCodec.write(aggregate, out.bool(replaces));
            case DropAggregate(AggregateSchema aggregate) -> FunctionCodec.write(aggregate, out);
        }
        if (hasAdditions(format)) {
            switch (transformation) {
                case AddColumns add -> TableAdditions.write(add, out);
                case CreateTable(TableSchema table) ->
                        TableAdditions.write(List.of(table), List.of(), out);
                default -> TableAdditions.write(List.of(), List.of(), out);
            }
        }
        return out.toBytes();
    }

    static boolean hasAdditions(int format) {
        return format != FORMAT_1;
    }

    /// The oldest format that can express the transformation.
    private static int format(SchemaTransformation transformation) {
        return switch (transformation) {
            case CreateKeyspace create -> format(create.replication());
            case AlterKeyspace alter -> format(alter.replication());
            case CreateTable(TableSchema table) -> format(table);
            case AlterOptions alter -> format(alter.options());
            case AddColumns add ->
                    Math.max(format(add.columns()), add.hasReturning() ? FORMAT_2 : FORMAT_1);
            case Several(var steps) ->
                    steps.stream().mapToInt(SchemaCodec::format).reduce(FORMAT_4, Math::max);
            case RenameTable rename -> TableNames.isDynamoOnly(rename.to()) ? FORMAT_7 : FORMAT_4;
            case AlterColumn _, Annotate _ -> FORMAT_3;
            case CreateIndex _, DropIndex _, AlterMask _, UpdateRestore _ -> FORMAT_2;
            case TruncateTable _, FunctionTransformation _ -> FORMAT_2;
            default -> FORMAT_1;
        };
    }

    /// The oldest format that can express the keyspaces and all their contents.
    static int formatOfAll(List<KeyspaceSchema> keyspaces) {
        int format = FORMAT_1;
        for (KeyspaceSchema keyspace : keyspaces) {
            format = Math.max(format, format(keyspace.replication()));
            format = Math.max(format, keyspace.annotated().isEmpty() ? FORMAT_1 : FORMAT_3);
            format = Math.max(format, keyspace.functions().isEmpty() ? FORMAT_1 : FORMAT_2);
            for (TableSchema table : keyspace.tables().values()) {
                format = Math.max(format, format(table));
            }
        }
        return format;
    }

    private static int format(ReplicationParams replication) {
        return replication.isAutomatic() ? FORMAT_7 : FORMAT_1;
    }

    private static int format(TableSchema table) {
        ViewSchema view = table.view();
        int ofContent = view == null ? format(table.columns()) : format(view);
        int ofAdditions = TableAdditions.isAny(table) ? FORMAT_2 : FORMAT_1;
        return Math.max(format(table.options()), Math.max(ofContent, ofAdditions));
    }

    private static int format(ViewSchema view) {
        if (view.computed() != null) {
            return FORMAT_4;
        }
        boolean negates = view.conditions().stream().anyMatch(each -> each.operator().isNegation());
        return negates ? FORMAT_3 : FORMAT_2;
    }

    private static int format(List<ColumnSchema> columns) {
        if (!TableAdditions.withAttributes(columns).isEmpty()) {
            return FORMAT_3;
        }
        return MaskCodec.isAny(columns) ? FORMAT_2 : FORMAT_1;
    }

    private static int format(TableOptions options) {
        DynamoOption dynamodb = options.dynamodb();
        if (options.replication().isPresent()
                || dynamodb.has(OptionKey.PENDING_REPLICAS)
                || dynamodb.has(OptionKey.IMPORTING)
                || options.onDemandThroughput().isSet()) {
            return FORMAT_7;
        }
        if (dynamodb.has(OptionKey.REPLICAS) || dynamodb.has(OptionKey.DECISION_SCOPE)) {
            return FORMAT_6;
        }
        if (dynamodb.has(OptionKey.STREAM_HISTORY) || dynamodb.has(OptionKey.RECOVERY_DAYS)) {
            return FORMAT_5;
        }
        boolean hasRenames =
                !options.originalName().isEmpty() || !options.formerColumnNames().ids().isEmpty();
        return hasRenames || dynamodb.isSet() ? FORMAT_4 : FORMAT_1;
    }

    private static int kind(SchemaTransformation transformation) {
        return switch (transformation) {
            case CreateKeyspace _ -> 1;
            case AlterKeyspace _ -> 2;
            case DropKeyspace _ -> 3;
            case CreateTable _ -> 4;
            case AddColumns _ -> 5;
            case DropColumns _ -> 6;
            case RenameColumns _ -> 7;
            case AlterOptions _ -> 8;
            case DropTable _ -> 9;
            case CreateType _ -> 10;
            case AddField _ -> 11;
            case RenameFields _ -> 12;
            case DropType _ -> 13;
            case CreateIndex _ -> 14;
            case DropIndex _ -> 15;
            case CreateFunction _ -> 16;
            case DropFunction _ -> 17;
            case CreateAggregate _ -> 18;
            case DropAggregate _ -> 19;
            case AlterMask _ -> 20;
            case UpdateRestore _ -> 21;
            case TruncateTable _ -> 22;
            case AlterColumn _ -> 23;
            case Annotate _ -> 24;
            case RenameTable _ -> 25;
            case Several _ -> 26;
        };
    }

    /// @param before the schema that the transformation was made for: it knows the user types
    /// @throws InvalidSchemaBytesException if the bytes are no transformation that we know
    /// @throws NewerVersionException if a later release wrote them
    public static SchemaTransformation decode(ByteBuffer bytes, Schema before) {
        SchemaInput in = new SchemaInput(bytes.slice());
        boolean hasAdditions = readFormat(in);
        int kind = in.u8();
        String keyspace = in.string();
        in.enter(keyspace, before.keyspace(keyspace));
        SchemaTransformation result =
                switch (kind) {
                    case 1 -> new CreateKeyspace(keyspace, in.replication(), in.bool());
                    case 2 -> new AlterKeyspace(keyspace, in.replication(), in.bool());
                    case 3 -> new DropKeyspace(keyspace);
                    case 4 -> new CreateTable(in.table());
                    case 5 -> new AddColumns(keyspace, in.string(), in.list(SchemaInput::column));
                    case 6 ->
                            new DropColumns(
                                    keyspace, in.string(), in.list(SchemaInput::droppedColumn));
                    case 7 ->
                            new RenameColumns(
                                    keyspace,
                                    in.string(),
                                    in.list(from ->
                                            new RenameColumns.Rename(
                                                    from.string(), from.string())));
                    case 8 -> new AlterOptions(keyspace, in.string(), in.options());
                    case 9 -> new DropTable(keyspace, in.string());
                    case 10 -> new CreateType(in.userType());
                    case 11 -> new AddField(keyspace, in.string(), in.string(), in.type());
                    case 12 ->
                            new RenameFields(keyspace, in.string(), in.list(SchemaInput::string));
                    case 13 -> new DropType(keyspace, in.string());
                    case 14 -> new CreateIndex(keyspace, in.string(), TableAdditions.index(in));
                    case 15 -> new DropIndex(keyspace, in.string(), in.string());
                    case 16 -> {
                        boolean replaces = in.bool();
                        yield new CreateFunction(FunctionCodec.function(keyspace, in), replaces);
                    }
                    case 17 -> new DropFunction(FunctionCodec.function(keyspace, in));
                    case 18 -> {
                        boolean replaces = in.bool();
                        yield new CreateAggregate(FunctionCodec.aggregate(keyspace, in), replaces);
                    }
                    case 19 -> new DropAggregate(FunctionCodec.aggregate(keyspace, in));
                    case 20 ->
                            new AlterMask(keyspace, in.string(), in.string(), MaskCodec.mask(in));
                    case 21 -> new UpdateRestore(keyspace, in.string(), TableRestore.read(in));
                    case 22 -> new TruncateTable(keyspace, in.string(), in.i64());
                    case 23 -> new AlterColumn(keyspace, in.string(), in.string(), in.attributes());
                    case 24 -> new Annotate(keyspace, in.subject(), in.annotations());
                    case 25 -> new RenameTable(keyspace, in.string(), in.string());
                    case 26 -> several(in.list(SchemaInput::bytes), before);
                    default ->
                            throw new InvalidSchemaBytesException(
                                    "transformation of unknown kind " + kind);
                };
        if (hasAdditions) {
            TableAdditions additions = TableAdditions.read(in);
            KeyspaceSchema owner = before.keyspace(keyspace);
            if (owner != null && result instanceof CreateTable(TableSchema table)) {
                result = new CreateTable(additions.applyTo(table, owner));
            } else if (owner != null
                    && result instanceof AddColumns(_, String table, var added, _)) {
                result =
                        new AddColumns(
                                keyspace,
                                table,
                                additions.applyTo(added, owner),
                                additions.hasReturning());
            }
            additions.requireAllApplied();
        }
        in.requireEnd();
        return result;
    }

    private static Several several(List<byte[]> encoded, Schema before) {
        if (encoded.isEmpty()) {
            throw new InvalidSchemaBytesException("a transformation without steps");
        }
        List<SchemaTransformation> steps = new ArrayList<>();
        Schema schema = before;
        for (byte[] step : encoded) {
            steps.add(decode(ByteBuffer.wrap(step), schema));
            schema = schema.apply(steps.getLast());
        }
        return new Several(List.copyOf(steps));
    }

    /// @return whether additions follow at the end
    static boolean readFormat(SchemaInput in) {
        int format = in.u8();
        if (NewerVersionException.isNewer(format, FORMAT)) {
            throw new NewerVersionException("The schema", format, FORMAT);
        }
        if (format < FORMAT_1 || format > FORMAT) {
            throw new InvalidSchemaBytesException(
                    "schema format %s, this release knows up to %s".formatted(format, FORMAT));
        }
        return hasAdditions(format);
    }

    /// The version that follows: an MD5 of the one before, the epoch and the transformation.
    static UUID nextVersion(UUID before, long epoch, byte[] transformation) {
        return UUID.nameUUIDFromBytes(
                new SchemaOutput().uuid(before).i64(epoch).raw(transformation).toBytes());
    }
}
