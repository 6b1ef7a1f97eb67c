package io.helenus.engine.server.bulkload;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.sstable.file.SSTableReader;
import java.util.function.Consumer;

/// Refuses to import an SSTable that some node of the cluster could not read when it is streamed there.
public record FormatCheck(int featureLevel) implements Consumer<SSTableReader> {
    @Override
    public void accept(SSTableReader reader) {
        if (reader.recordsLayout() && featureLevel < FeatureLevel.EIGHT) {
            throw new IllegalArgumentException(
                    "SSTables with columnar windows require feature level %s, but the cluster is at level %s; 'helenus bulk load' converts them"
                            .formatted(FeatureLevel.EIGHT, featureLevel));
        }
        if (reader.hasDictionary() && featureLevel < FeatureLevel.SIX) {
            throw new IllegalArgumentException(
                    "ZstdDictionaryCompressor requires feature level %s, but the cluster is at level %s"
                            .formatted(FeatureLevel.SIX, featureLevel));
        }
    }
}
