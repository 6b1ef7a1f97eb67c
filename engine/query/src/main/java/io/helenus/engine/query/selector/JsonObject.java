package io.helenus.engine.query.selector;

import io.helenus.engine.query.function.Computation;
import io.helenus.engine.query.json.JsonWriter;
import io.helenus.engine.query.term.ColumnSpec;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;
import java.util.List;

/// The selector of SELECT JSON: builds an object with one member for each item of the select list.
public final class JsonObject implements Computation {
    private final JsonWriter[] members;

    public JsonObject(List<ColumnSpec> items) {
        members = new JsonWriter[items.size()];
        Arrays.setAll(
                members, i -> JsonWriter.ofMember(i, items.get(i).name(), items.get(i).type()));
    }

    @Override
    public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
        ByteWriter arena = evaluation.arena();
        int at = arena.length();
        arena.writeByte('{');
        for (int i = 0; i < arguments.length; i++) {
            Slice value = arguments[i];
            members[i].write(value.array(), value.offset(), value.length(), arena);
        }
        arena.writeByte('}');
        out.set(arena.array(), at, arena.length() - at);
    }
}
