package io.helenus.tools.command.trigger;

import com.datastax.oss.protocol.internal.util.Bytes;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.helenus.engine.dynamodb.api.Arns;
import io.helenus.engine.dynamodb.stream.SequenceNumber;
import io.helenus.engine.dynamodb.stream.StreamRecord;
import io.helenus.engine.dynamodb.table.ItemStream;
import io.helenus.engine.replication.relay.ExpiryDeletion;
import io.helenus.engine.schema.options.DynamoOption;
import io.helenus.engine.types.item.InvalidItemException;
import io.helenus.engine.types.item.Item;
import io.helenus.engine.types.item.ItemJson;
import io.helenus.engine.types.item.KeyValues;
import io.helenus.tools.lib.client.DriverTypes;
import io.helenus.tools.lib.feed.ChangeEvent;
import io.helenus.tools.lib.feed.ColumnValues;
import io.helenus.tools.lib.feed.FeedRow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The records of a DynamoDB table, as Lambda passes them to a function: one for each item that a change has modified.
final class StreamRecords implements RecordFormat {
    private static final JsonFactory JSON = new JsonFactory();

    /// Of the writes to one item in a CQL batch, the greatest is the one that the table keeps.
    private static final Comparator<ChangeEvent> PRECEDENCE =
            Comparator.comparingLong((ChangeEvent event) ->
                            event.row()
                                    .row()
                                    .getLong(event.row().layout().function("write_timestamp")))
                    .thenComparing(event -> stored(event.after()) == null);

    private final StreamDefinition.Reader reader;
    private final Trigger trigger;
    private final String region;
    private StreamDefinition definition;
    private SequenceNumber next = new SequenceNumber(0, 0);

    StreamRecords(StreamDefinition.Reader reader, Trigger trigger, String region)
            throws InterruptedException {
        this.reader = reader;
        this.trigger = trigger;
        this.region = region;
        definition = reader.of(trigger);
    }

    /// The feed continues after its stream is disabled, so the end has to be known after the page was read.
    @Override
    public void beginPage() throws InterruptedException {
        definition = reader.of(trigger);
    }

    @Override
    public boolean covers(long micros) {
        ItemStream stream = definition.stream();
        return micros > stream.afterMicros() && micros <= stream.endMicros();
    }

    @Override
    public List<EventRecord> records(List<ChangeEvent> change) {
        ChangeEvent first = change.getFirst();
        long micros = first.micros();
        if (first.isTruncation() || first.isLoad()) {
            return List.of();
        }
        Map<List<ByteBuffer>, ChangeEvent> writes = new LinkedHashMap<>();
        for (ChangeEvent event : change) {
            if (isWrite(event)) {
                writes.merge(
                        event.keyBytes(), event, (a, b) -> PRECEDENCE.compare(a, b) > 0 ? a : b);
            }
        }
        if (next.micros() != micros) {
            next = new SequenceNumber(micros, 0);
        }
        List<EventRecord> records = new ArrayList<>();
        for (ChangeEvent event : writes.values()) {
            Item keys = keys(event);
            Item after = item(event.after(), keys);
            // As in the Streams API, an unknown item is taken to be the written one, or its keys.
            Item assumed = stored(event.after()) == null ? keys : after;
            boolean isAssumed = event.isPreimageUnknown();
            Item before = isAssumed ? assumed : item(event.before(), keys);
            StreamRecord record = StreamRecord.of(before, after, isAssumed);
            if (record != null) {
                records.add(new EventRecord(next.toString(), micros, json(event, keys, record)));
                next = next.next();
            }
        }
        return records;
    }

    /// A range or partition deletion has an event of its own for each item that it removes.
    private static boolean isWrite(ChangeEvent event) {
        ColumnValues after = event.after();
        return after == null
                ? event.operation().equals("delete")
                : after.indexes().containsKey(DynamoOption.ITEM_COLUMN);
    }

    private Item keys(ChangeEvent event) {
        Item keys = Item.EMPTY;
        List<ByteBuffer> values = event.keyBytes();
        for (int i = 0; i < values.size(); i++) {
            var type = DriverTypes.convert(event.row().layout().types().get(i));
            keys =
                    keys.with(
                            definition.keys().get(i),
                            KeyValues.decode(type, Bytes.getArray(values.get(i))));
        }
        return keys;
    }

    private static @Nullable ByteBuffer stored(@Nullable ColumnValues row) {
        if (row == null) {
            return null;
        }
        Integer index = row.indexes().get(DynamoOption.ITEM_COLUMN);
        return index == null ? null : row.row().row().getBytesUnsafe(index);
    }

    /// Text from CQL that is no item counts as absent, as in the Streams API.
    private static @Nullable Item item(@Nullable ColumnValues row, Item keys) {
        ByteBuffer json = stored(row);
        try {
            Item item = json == null ? null : ItemJson.read(Bytes.getArray(json));
            return item != null
                            && item.attributes().keySet().containsAll(keys.attributes().keySet())
                    ? item
                    : null;
        } catch (InvalidItemException _) {
            return null;
        }
    }

    private byte[] json(ChangeEvent event, Item keys, StreamRecord record) {
        ItemStream stream = definition.stream();
        Map<String, Item> images = record.images(keys, stream.viewType());
        UUID id = UUID.nameUUIDFromBytes(event.last().position().getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            out.writeStringField("eventID", id.toString().replace("-", ""));
            out.writeStringField("eventName", record.eventName());
            out.writeStringField("eventVersion", "1.1");
            out.writeStringField("eventSource", "aws:dynamodb");
            out.writeStringField("awsRegion", region);
            out.writeObjectFieldStart("dynamodb");
            out.writeNumberField(
                    "ApproximateCreationDateTime", TimeUnit.MICROSECONDS.toSeconds(event.micros()));
            for (Map.Entry<String, Item> image : images.entrySet()) {
                out.writeFieldName(image.getKey());
                ItemJson.write(out, image.getValue());
            }
            out.writeStringField("SequenceNumber", next.toString());
            out.writeNumberField("SizeBytes", images.values().stream().mapToInt(Item::size).sum());
            out.writeStringField("StreamViewType", stream.viewType());
            out.writeEndObject();
            FeedRow row = event.row();
            if (ExpiryDeletion.is(row.row().getUuid(row.layout().function("transaction_id")))) {
                // Lambda's names begin in lower case, unlike those of GetRecords.
                out.writeObjectFieldStart("userIdentity");
                out.writeStringField("type", "Service");
                out.writeStringField("principalId", "dynamodb.amazonaws.com");
                out.writeEndObject();
            }
            out.writeStringField(
                    "eventSourceARN", Arns.stream(region, definition.table(), stream.label()));
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
