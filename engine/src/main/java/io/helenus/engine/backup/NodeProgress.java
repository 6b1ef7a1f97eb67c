package io.helenus.engine.backup;

import io.helenus.engine.json.Json;
import java.util.Locale;

/// The state of one node's part of an attempt.
///
/// @param error empty unless the part has failed
/// @param totalBytes of the pinned SSTables; 0 until they are flushed
record NodeProgress(
        State state,
        String error,
        long totalBytes,
        long hashedBytes,
        long uploadedBytes,
        long reusedBytes) {
    static final NodeProgress STARTING = new NodeProgress(State.RUNNING, "", 0, 0, 0, 0);

    enum State {
        RUNNING,
        DONE,
        FAILED
    }

    static NodeProgress of(Json.Members json) {
        return new NodeProgress(
                State.valueOf(json.text("state").toUpperCase(Locale.ROOT)),
                json.text("error"),
                json.whole("total_bytes"),
                json.whole("hashed_bytes"),
                json.whole("uploaded_bytes"),
                json.whole("reused_bytes"));
    }

    Json.Members toJson() {
        return Json.object()
                .put("state", state.name().toLowerCase(Locale.ROOT))
                .put("error", error)
                .put("total_bytes", totalBytes)
                .put("hashed_bytes", hashedBytes)
                .put("uploaded_bytes", uploadedBytes)
                .put("reused_bytes", reusedBytes);
    }

    NodeProgress failed(String reason) {
        return new NodeProgress(
                State.FAILED, reason, totalBytes, hashedBytes, uploadedBytes, reusedBytes);
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    long doneBytes() {
        return uploadedBytes + reusedBytes;
    }
}
