package io.helenus.tools.command.trigger;

import io.helenus.tools.lib.client.Retries;
import java.util.concurrent.Semaphore;

/// What the workers of an instance share. Any thread.
///
/// @param requests has a permit for each request that may be in flight
record TriggerContext(
        Trigger trigger,
        TriggerOptions options,
        StateTables state,
        TableSource source,
        Endpoint endpoint,
        Semaphore requests,
        TriggerMetrics metrics,
        Retries retries,
        TriggerEnvironment environment) {
    void log(String message) {
        retries.log().accept(message);
    }
}
