package io.helenus.test.bench.shapes;

import com.datastax.oss.driver.api.core.cql.Statement;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The shapes of one server, in the order in which they run.
final class Catalog {
    final Server server;
    private final long tableBytes;
    private final Map<String, Shape> shapes = new LinkedHashMap<>();

    /// @param tableBytes the size of each loaded table; 0 for its usual size
    Catalog(Server server, long tableBytes) {
        this.server = server;
        this.tableBytes = tableBytes;
        new RowShapes(this).define();
        new PartitionShapes(this).define();
        new IndexShapes(this).define();
        new MapperShapes(this).define();
        new HistoryShapes(this).define();
        new ApplicationShapes(this).define();
        new SyncShapes(this).define();
    }

    Collection<Shape> shapes() {
        return shapes.values();
    }

    /// Null if the server lacks the feature.
    @Nullable Shape named(String name) {
        return shapes.get(name);
    }

    /// The number of partitions for a table.
    ///
    /// @param bytesEach the approximate size of one partition, uncompressed
    int partitions(int usual, int bytesEach) {
        return tableBytes == 0 ? usual : Math.toIntExact(Math.ceilDiv(tableBytes, bytesEach));
    }

    Shape read(String name, Table table, int rows, Supplier<Statement<?>> query) {
        return add(new Shape(name, table, rows, (_, _) -> query.get()));
    }

    Shape write(String name, Table table, IntFunction<Statement<?>> write) {
        return add(new Shape(name, table, 0, (_, n) -> write.apply(n))).flushed(true);
    }

    Shape add(Shape shape) {
        shapes.put(shape.name, shape);
        return shape;
    }
}
