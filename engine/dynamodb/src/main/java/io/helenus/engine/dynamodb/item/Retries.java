package io.helenus.engine.dynamodb.item;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Invocation;
import io.helenus.engine.replication.transaction.ClientAttempt;
import io.helenus.engine.replication.transaction.InvocationId;
import io.helenus.engine.replication.transaction.RequestToken;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Identifies the writes of one call for the retries of an SDK. Immutable.
final class Retries {
    /// The same for each attempt; null if the request has no invocation id.
    private final byte @Nullable [] identity;

    private final @Nullable ClientAttempt attempt;
    private final boolean hasInlineReceipts;

    Retries(Backend backend, Call call) {
        Invocation invocation = call.invocation();
        identity = invocation == null ? null : identity(call, invocation);
        attempt = invocation == null ? null : invocation.attempt();
        hasInlineReceipts =
                backend.cluster().state().featureLevel() < FeatureLevel.EXPIRING_RECEIPTS;
    }

    /// An SDK serializes a call once, so its retries have the same bytes.
    private static byte[] identity(Call call, Invocation invocation) {
        ByteWriter out = new ByteWriter(128);
        Binary.writeText(out, Objects.requireNonNullElse(call.caller().role(), ""));
        Binary.writeText(out, invocation.id());
        Binary.writeText(out, call.operation());
        return out.writeBytes(RequestToken.sha256(call.body())).toArray();
    }

    /// The write of one item, alone or in a batch.
    ActionTransaction write(Action action, boolean measures) {
        ActionTransaction write = new ActionTransaction(List.of(action), measures);
        if (identity == null || attempt == null) {
            return write;
        }
        ByteWriter ofItem = new ByteWriter(256).writeBytes(identity);
        Binary.writeUuid(ofItem, action.table().stored().id());
        Binary.writeBytes(ofItem, action.key().partition());
        Binary.writeBytes(ofItem, action.key().position());
        return write.withInvocation(InvocationId.of(ofItem.toArray(), attempt, hasInlineReceipts));
    }

    /// A transaction. Where its invocation id is not enough and the client has sent no token, the id is the token too.
    ActionTransaction transaction(
            List<Action> actions, boolean measures, @Nullable RequestToken token) {
        ActionTransaction transaction = new ActionTransaction(actions, measures).withToken(token);
        if (identity == null || attempt == null) {
            return transaction;
        }
        UUID first = actions.getFirst().table().stored().id();
        boolean isOfOneTable =
                actions.stream().allMatch(each -> each.table().stored().id().equals(first));
        if (token == null && (hasInlineReceipts || !isOfOneTable)) {
            transaction.withToken(new RequestToken(identity, new byte[0]));
        }
        return hasInlineReceipts
                ? transaction
                : transaction.withInvocation(InvocationId.of(identity, attempt, false));
    }
}
