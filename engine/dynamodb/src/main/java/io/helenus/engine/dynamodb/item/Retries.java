package io.helenus.engine.dynamodb.item;

import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Invocation;
import io.helenus.engine.replication.transaction.InvocationId;
import io.helenus.engine.replication.transaction.RequestToken;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides which writes need a receipt for the retries of an SDK, and identifies them. Stateless.
final class Retries {
    private Retries() {}

    /// For a write of one item; null if it needs no receipt.
    static @Nullable InvocationId idOf(Call call, Action action) {
        Invocation invocation = call.invocation();
        if (invocation == null || isIdempotent(action.request())) {
            return null;
        }
        // The statements of a PartiQL batch differ only in their items.
        ByteWriter identity = identity(call, invocation);
        Binary.writeUuid(identity, action.table().stored().id());
        Binary.writeBytes(identity, action.key().partition());
        Binary.writeBytes(identity, action.key().position());
        return InvocationId.of(identity.toArray(), invocation.mayBeRetry());
    }

    /// For a transaction without a `ClientRequestToken`; null if it needs no receipt. The token covers the whole request, so no
    /// other request can meet it.
    static @Nullable RequestToken tokenOf(Call call, List<ItemRequest> requests) {
        Invocation invocation = call.invocation();
        return invocation == null || requests.stream().allMatch(Retries::isIdempotent)
                ? null
                : new RequestToken(identity(call, invocation).toArray(), new byte[0]);
    }

    /// Whether executing it twice leaves the same item, with the same response, as executing it once.
    private static boolean isIdempotent(ItemRequest request) {
        return request.expressions().condition() == null
                && !request.returnsAttributes()
                && request.expressions().update().isIdempotent();
    }

    /// An SDK serializes a call once, so its retries have the same bytes.
    private static ByteWriter identity(Call call, Invocation invocation) {
        ByteWriter out = new ByteWriter(256);
        Binary.writeText(out, Objects.requireNonNullElse(call.caller().role(), ""));
        Binary.writeText(out, invocation.id());
        Binary.writeText(out, call.operation());
        return out.writeBytes(RequestToken.sha256(call.body()));
    }
}
