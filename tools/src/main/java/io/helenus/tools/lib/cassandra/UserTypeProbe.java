package io.helenus.tools.lib.cassandra;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.UserType;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// Finds out by trial decoding whether the user types that a header does not mark as frozen are frozen anyway; see
/// [FormatVersion#marksFrozenUserTypes]. It is needed only for a column that no target table has.
final class UserTypeProbe implements EntrySink {
    private static final long COMPLETE = Long.MAX_VALUE;

    private long entries;

    private UserTypeProbe() {}

    /// Whether the header leaves open how a column of this type is stored.
    static boolean isAmbiguous(CassandraSSTable sstable, CqlType type) {
        return !sstable.version().marksFrozenUserTypes()
                && type instanceof UserType
                && type.isMultiCell();
    }

    static boolean areFrozen(CassandraSSTable sstable) throws IOException {
        SerializationHeader header = sstable.header();
        if (Stream.concat(header.statics().stream(), header.regulars().stream())
                .noneMatch(column -> isAmbiguous(sstable, column.type()))) {
            return false;
        }
        long ifFrozen = decodedEntries(sstable, true);
        return ifFrozen == COMPLETE || ifFrozen > decodedEntries(sstable, false);
    }

    private static long decodedEntries(CassandraSSTable sstable, boolean frozen)
            throws IOException {
        UserTypeProbe probe = new UserTypeProbe();
        try {
            TargetTable table = TargetTable.describedBy(sstable, List.of(), frozen);
            DataDecoder.decode(ColumnMapping.of(sstable, table), probe, _ -> {});
            return COMPLETE;
        } catch (CassandraFileException _) {
            return probe.entries; // if the file is corrupt, the real decoding reports it
        }
    }

    @Override
    public void entry(ByteWriter key, ByteWriter value) {
        entries++;
    }

    @Override
    public void rangeDeletion(ByteWriter start, ByteWriter end, long timestamp, int time) {
        entries++;
    }
}
