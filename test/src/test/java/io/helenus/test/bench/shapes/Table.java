package io.helenus.test.bench.shapes;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A table of the keyspace `shapes`.
///
/// @param definition follows the name in `CREATE TABLE`; further statements follow semicolons
/// @param load writes one of [#SSTABLES] parts, each of which is then flushed; null if the table starts empty
record Table(String name, String definition, @Nullable IntConsumer load) {
    static final int SSTABLES = 3;

    static Table empty(String name, String definition) {
        return new Table(name, definition, null);
    }

    /// The name as statements have it.
    @Override
    public String toString() {
        return Server.KEYSPACE + "." + name;
    }
}
