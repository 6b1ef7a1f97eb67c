package io.helenus.engine.backup;

import io.helenus.engine.backup.objects.ContentHash;
import io.helenus.engine.backup.objects.DamagedObjectException;
import io.helenus.engine.backup.objects.JsonDocuments;
import io.helenus.engine.backup.objects.SSTableObjects;
import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.backup.objectstore.ObjectInfo;
import io.helenus.engine.backup.objectstore.ObjectStore;
import io.helenus.engine.backup.objectstore.StoreLocation;
import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterFormatException;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.storage.encryption.EncryptedBytes;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/// The backups of one location; the package lists their keys. Needs no node. Every method blocks; any thread.
public final class BackupRepository {
    private static final String HEADERS = "backups/";
    private static final String MANIFESTS = "manifests/";
    private static final String REFERENCES = "backups/";
    private static final String MANIFEST = "/backup.json";
    private static final String NODE_MANIFEST = "/node.json";
    private static final String NODE_STATE = "/state.json";
    private static final String NODE_COMMITS = "/commits";

    private final SSTableObjects objects;
    private final ObjectStore store;

    public BackupRepository(SSTableObjects objects) {
        this.objects = objects;
        store = objects.store();
    }

    public SSTableObjects objects() {
        return objects;
    }

    public StoreLocation location() {
        return store.location();
    }

    /// All backups, the oldest first.
    public List<BackupSummary> list() throws IOException {
        List<BackupSummary> all = new ArrayList<>();
        for (String name : names("")) {
            find(name).ifPresent(all::add);
        }
        all.sort(Comparator.comparing(BackupRepository::timeOf));
        return all;
    }

    List<String> names(String prefix) throws IOException {
        return store.list(HEADERS + prefix).stream()
                .map(object -> object.key().substring(HEADERS.length()))
                .toList();
    }

    /// The `location` and its `backups`.
    public Json.Members listAsJson() throws IOException {
        return Json.object()
                .put("location", location().toString())
                .put(
                        "backups",
                        new Json.Items(list().stream().<Json>map(BackupSummary::toJson).toList()));
    }

    private static Instant timeOf(BackupSummary backup) {
        if (backup.manifest() != null) {
            return backup.manifest().takenAt();
        }
        return backup.header() == null ? Instant.EPOCH : backup.header().startedAt();
    }

    Optional<BackupSummary> find(String name) throws IOException {
        BackupHeader header = null;
        try {
            header = header(name).orElse(null);
            if (header == null) {
                return Optional.empty();
            }
            BackupManifest manifest =
                    JsonDocuments.find(store, MANIFESTS + header.id() + MANIFEST)
                            .map(BackupManifest::of)
                            .orElse(null);
            return Optional.of(new BackupSummary(name, header, manifest, null));
        } catch (DamagedObjectException e) {
            return Optional.of(new BackupSummary(name, header, null, e.getMessage()));
        }
    }

    private Optional<BackupHeader> header(String name) throws IOException {
        return JsonDocuments.find(store, HEADERS + name).map(json -> BackupHeader.of(name, json));
    }

    private BackupSummary require(String name) throws IOException {
        return find(name)
                .orElseThrow(() ->
                        new BackupException(
                                "There is no backup '%s' in %s".formatted(name, location())));
    }

    /// @throws BackupException if there is no such backup, or it is incomplete or damaged
    public CompleteBackup open(String name) throws IOException {
        BackupSummary found = require(name);
        if (found.header() == null || found.manifest() == null) {
            throw new BackupException(
                    found.damage() != null
                            ? found.damage()
                            : "Backup '%s' is incomplete: it is still running, or has failed"
                                    .formatted(name));
        }
        return new CompleteBackup(found.header(), found.manifest());
    }

    /// Claims a name, or finds the incomplete backup of this cluster that has it.
    ///
    /// @return the header in the store
    BackupHeader begin(BackupHeader wanted) throws IOException {
        String name = wanted.name();
        if (store.putIfAbsent(HEADERS + name, JsonDocuments.encode(wanted.toJson()))) {
            return wanted;
        }
        BackupSummary found = require(name);
        BackupHeader header = found.header();
        if (header == null
                || found.manifest() != null
                || found.damage() != null
                || header.table() != null
                || !header.clusterId().equals(wanted.clusterId())) {
            throw new BackupException(
                    "Backup '%s' already exists in %s; choose another name"
                            .formatted(name, location()));
        }
        return header;
    }

    /// Whether the backup of an attempt has not been deleted.
    boolean exists(Attempt attempt) throws IOException {
        return header(attempt).isPresent();
    }

    /// Empty if the backup of the attempt has been deleted.
    Optional<BackupHeader> header(Attempt attempt) throws IOException {
        return header(attempt.name()).filter(it -> it.id().equals(attempt.backupId()));
    }

    /// Whether a node has finished its part of an attempt.
    boolean hasNode(Attempt attempt, UUID hostId) throws IOException {
        return store.find(MANIFESTS + attempt.path(hostId) + NODE_MANIFEST).isPresent();
    }

    static String reference(Attempt attempt, UUID hostId) {
        return REFERENCES + attempt.path(hostId);
    }

    /// @param state the node's cluster state, encrypted if the node is
    void writeNode(Attempt attempt, UUID hostId, NodeManifest manifest, byte[] state)
            throws IOException {
        String folder = MANIFESTS + attempt.path(hostId);
        JsonDocuments.write(
                store,
                folder + NODE_STATE,
                Json.object().put("cluster_state", Base64.getEncoder().encodeToString(state)));
        store.put(
                folder + NODE_MANIFEST,
                JsonDocuments.encode(manifest.toJson(), manifest.version()));
    }

    /// @param recording encrypted if the node is
    /// @return its size and hash, for the node's manifest
    StoredObject writeCommits(Attempt attempt, UUID hostId, byte[] recording) throws IOException {
        store.put(MANIFESTS + attempt.path(hostId) + NODE_COMMITS, recording);
        return hash(recording);
    }

    /// The transaction commits that a node has recorded, as they are stored.
    ///
    /// @param expected from the node's manifest
    public byte[] storedCommits(Attempt attempt, UUID hostId, StoredObject expected)
            throws IOException {
        String key = MANIFESTS + attempt.path(hostId) + NODE_COMMITS;
        byte[] recording = store.get(key);
        if (!hash(recording).equals(expected)) {
            throw new DamagedObjectException(store, key, "its SHA-256 is not that in the manifest");
        }
        return recording;
    }

    private static StoredObject hash(byte[] content) {
        ContentHash hash = new ContentHash();
        hash.update(content, 0, content.length);
        return hash.finish();
    }

    public NodeManifest nodeManifest(Attempt attempt, UUID hostId) throws IOException {
        return NodeManifest.of(
                JsonDocuments.read(store, MANIFESTS + attempt.path(hostId) + NODE_MANIFEST));
    }

    byte[] storedState(CompleteBackup backup) throws IOException {
        String key = MANIFESTS + backup.attempt().path(backup.latestNode().hostId()) + NODE_STATE;
        return Base64.getDecoder().decode(JsonDocuments.read(store, key).text("cluster_state"));
    }

    /// The cluster state with the schema and roles of a backup.
    ///
    /// @throws MissingKeyException if the backup is encrypted with another key
    public ClusterState state(CompleteBackup backup, EncryptedBytes encryption) throws IOException {
        String name = "Backup '%s'".formatted(backup.header().name());
        byte[] plain = encryption.decrypt(storedState(backup), name);
        try {
            return ClusterCodec.decodeState(ByteBuffer.wrap(plain), List.of());
        } catch (ClusterFormatException | NewerVersionException e) {
            throw new BackupException(
                    "%s has a schema that this release cannot read: %s"
                            .formatted(name, e.getMessage()),
                    e);
        }
    }

    /// Makes a backup complete, unless another attempt has.
    ///
    /// @return the backup as it is in the store
    CompleteBackup complete(Attempt attempt, BackupManifest manifest) throws IOException {
        boolean _ =
                store.putIfAbsent(
                        MANIFESTS + attempt.backupId() + MANIFEST,
                        JsonDocuments.encode(manifest.toJson()));
        if (!exists(attempt)) {
            throw deleted(attempt);
        }
        return open(attempt.name());
    }

    static BackupException deleted(Attempt attempt) {
        return new BackupException(
                "Backup '%s' was deleted while it was running".formatted(attempt.name()));
    }

    /// Deletes a backup, and the objects that nothing else references.
    ///
    /// @param evenIfIncomplete a backup that is still running then fails
    /// @return `name`, `deleted_sstables` and `deleted_bytes`
    public Json.Members delete(String name, boolean evenIfIncomplete) throws IOException {
        BackupSummary found = require(name);
        if (found.manifest() == null && found.damage() == null && !evenIfIncomplete) {
            throw new BackupException(
                    "Backup '%s' is incomplete and may still be running; --force cancels and deletes it"
                            .formatted(name));
        }
        store.delete(HEADERS + name);
        SSTableObjects.Collected collected;
        try {
            collected = cleanUp();
        } catch (IOException e) {
            throw new BackupException(
                    "Backup '%s' is deleted, but its objects stay until the next deletion: %s"
                            .formatted(name, e.getMessage()),
                    e);
        }
        return Json.object()
                .put("name", name)
                .put("deleted_sstables", collected.objects())
                .put("deleted_bytes", collected.bytes());
    }

    /// @return false if the store protects the backup
    boolean deleteHeader(String name) throws IOException {
        return store.deleteIfAllowed(HEADERS + name);
    }

    /// Removes what deleted backups, superseded attempts and failed nodes have left.
    SSTableObjects.Collected cleanUp() throws IOException {
        List<String> references = objects.references(REFERENCES);
        List<ObjectInfo> documents = store.list(MANIFESTS);
        Predicate<String> isNeeded = neededPaths(); // after the listings; see the package
        for (String reference : references) {
            if (!isNeeded.test(reference.substring(REFERENCES.length()))) {
                boolean _ = objects.release(reference);
            }
        }
        for (ObjectInfo document : documents) {
            if (!isNeeded.test(document.key().substring(MANIFESTS.length()))) {
                boolean _ = store.deleteIfAllowed(document.key());
            }
        }
        return objects.collectGarbage();
    }

    /// Tests paths that begin with a backup's id.
    private Predicate<String> neededPaths() throws IOException {
        NavigableSet<String> prefixes = new TreeSet<>();
        for (BackupSummary backup : list()) {
            BackupHeader header = backup.header();
            BackupManifest manifest = backup.manifest();
            if (header == null) {
                throw new BackupException(
                        "%s; delete backup '%s'".formatted(backup.damage(), backup.name()));
            } else if (manifest == null) {
                prefixes.add(header.id() + "/");
            } else {
                Attempt attempt = new CompleteBackup(header, manifest).attempt();
                prefixes.add(header.id() + MANIFEST);
                manifest.nodes().forEach(node -> prefixes.add(attempt.path(node.hostId())));
            }
        }
        return path -> {
            String nearest = prefixes.floor(path);
            return nearest != null && path.startsWith(nearest);
        };
    }
}
