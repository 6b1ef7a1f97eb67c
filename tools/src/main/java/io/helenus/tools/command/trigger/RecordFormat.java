package io.helenus.tools.command.trigger;

import io.helenus.tools.lib.feed.ChangeEvent;
import java.util.List;

/// Turns the changes of one shard into records. One thread.
interface RecordFormat {
    /// Called before the changes of a page are formatted.
    default void beginPage() throws InterruptedException {}

    /// Whether the changes of this time belong to the trigger.
    default boolean covers(long micros) {
        return true;
    }

    /// @param change the events of one change; changes come in the order of the feed
    List<EventRecord> records(List<ChangeEvent> change);
}
