package io.helenus.tools.command.backup;

import io.helenus.engine.backup.BackupRepository;
import io.helenus.engine.backup.BackupVerifier;
import io.helenus.engine.backup.objects.TransferListener;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Works on a location in this process.
final class DirectBackups implements Backups {
    private final BackupRepository repository;
    private volatile @Nullable BackupVerifier verifier;

    DirectBackups(BackupRepository repository) {
        this.repository = repository;
    }

    @Override
    public Json.Members list() throws IOException {
        return repository.listAsJson();
    }

    @Override
    public Json.Members verify(String name, boolean isQuick) throws IOException {
        BackupVerifier started = new BackupVerifier(repository, name);
        verifier = started;
        return started.run(isQuick, TransferListener.NONE);
    }

    @Override
    public Json.Members delete(String name, boolean evenIfIncomplete) throws IOException {
        return repository.delete(name, evenIfIncomplete);
    }

    @Override
    public Json.Members verifyProgress(String name) {
        BackupVerifier running = verifier;
        return running == null ? Json.object() : running.progress();
    }
}
