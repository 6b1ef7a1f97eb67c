package io.helenus.engine.replication.changefeed.read;

import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeKind;
import io.helenus.engine.storage.changefeed.ChangeRecord;

/// Which changes of a feed to read.
///
/// @param tokens of the written partitions; events are read whatever the tokens are
/// @param from the least id
/// @param horizon the greatest change time
public record ChangeQuery(TokenSpan tokens, ChangeId from, long horizon) {
    boolean isEmpty() {
        return tokens.isEmpty() || from.time() > horizon;
    }

    boolean selects(ChangeRecord change) {
        return change.kind() != ChangeKind.WRITE || tokens.contains(change.token());
    }

    ChangeQuery from(ChangeId id) {
        return new ChangeQuery(tokens, id, horizon);
    }
}
