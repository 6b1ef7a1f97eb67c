package io.helenus.engine.backup.archive;

import io.helenus.engine.backup.archive.format.ArchiveEvent.FileSet;
import io.helenus.engine.backup.archive.format.ArchiveEvent.PendingFile;
import io.helenus.engine.backup.objects.SSTableUploader;
import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.backup.objects.TransferListener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/// Uploads the SSTables of pending file sets. Threads must choose different sets.
final class FileUploader {
    /// Small, because the throttle's waits cannot be interrupted.
    private static final long STEP_BYTES = 4 << 10;

    private final ArchiveEnvironment environment;
    private final LongAdder uploadedBytes;

    FileUploader(ArchiveEnvironment environment, LongAdder uploadedBytes) {
        this.environment = environment;
        this.uploadedBytes = uploadedBytes;
    }

    /// Tries all chosen sets, so that one unreadable file does not hold up the others.
    ///
    /// @throws IOException the first failure
    void upload(Timeline timeline, Predicate<FileSet> chosen) throws IOException {
        IOException failure = null;
        for (FileSet set : timeline.pending()) {
            try {
                if (chosen.test(set)) {
                    upload(timeline, set);
                }
            } catch (IOException e) {
                failure = failure == null && timeline.isPending(set) ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void upload(Timeline timeline, FileSet set) throws IOException {
        SSTableUploader uploader = environment.uploader();
        TransferListener listener =
                bytes -> {
                    for (long left = bytes; left > 0; left -= STEP_BYTES) {
                        long step = Math.min(left, STEP_BYTES);
                        if (set.isSnapshot()) { // the restorable window waits for the other sets
                            environment.throttle().accept(step);
                        }
                        uploadedBytes.add(step);
                        if (!timeline.isPending(set)) {
                            throw new IOException("the upload was given up");
                        }
                    }
                };
        List<StoredObject> objects = new ArrayList<>();
        for (PendingFile file : set.pending()) {
            objects.add(
                    uploader.identify(
                            timeline.path(set, file),
                            new SSTableUploader.Expected(
                                    environment.storage().files(), file.bytes(), file.checksum()),
                            listener));
        }
        environment.objects().reference(timeline.id().reference(set), objects);
        List<SSTableUploader.LocalFile> files = new ArrayList<>();
        for (int i = 0; i < objects.size(); i++) {
            files.add(
                    new SSTableUploader.LocalFile(
                            objects.get(i), timeline.path(set, set.pending().get(i))));
        }
        if (!files.isEmpty()) {
            uploader.upload(files, listener);
        }
        timeline.replace(set, List.of(set.uploadedAs(objects)));
    }
}
