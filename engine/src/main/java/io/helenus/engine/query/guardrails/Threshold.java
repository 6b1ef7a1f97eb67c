package io.helenus.engine.query.guardrails;

import java.util.Locale;

/// A guardrail on a number, with the settings `NAME_warn_threshold` and `NAME_fail_threshold`.
public enum Threshold {
    // The messages are Cassandra's. Their arguments are subject, value and threshold.
    KEYSPACES(
            "Creating keyspace %s, current number of keyspaces %d exceeds warning threshold of %d.",
            "Cannot have more than %3$d keyspaces, aborting the creation of keyspace %1$s"),
    TABLES(
            "Creating table %s, current number of tables %d exceeds warning threshold of %d.",
            "Cannot have more than %3$d tables, aborting the creation of table %1$s"),
    COLUMNS_PER_TABLE(
            "The table %s has %d columns, this exceeds the warning threshold of %d.",
            "Tables cannot have more than %3$d columns, but %2$d provided for table %1$s"),
    SECONDARY_INDEXES_PER_TABLE(
            "Creating secondary index %s, current number of indexes %d exceeds warning threshold of %d.",
            "Tables cannot have more than %3$d secondary indexes, aborting the creation of secondary index %1$s"),
    MATERIALIZED_VIEWS_PER_TABLE(
            "Creating materialized view %s, current number of views %d exceeds warning threshold of %d.",
            "Tables cannot have more than %3$d materialized views, aborting the creation of materialized view %1$s"),
    FIELDS_PER_UDT(
            "The user type %s has %d columns, this exceeds the warning threshold of %d.",
            "User types cannot have more than %3$d columns, but %2$d provided for user type %1$s."),
    MINIMUM_REPLICATION_FACTOR(
            "The keyspace %s has a replication factor of %d, below the warning threshold of %d.",
            "The keyspace %s has a replication factor of %d, below the failure threshold of %d."),
    MAXIMUM_REPLICATION_FACTOR(
            "The keyspace %s has a replication factor of %d, above the warning threshold of %d.",
            "The keyspace %s has a replication factor of %d, above the failure threshold of %d."),
    PAGE_SIZE(
            "Query for table %s with page size %d exceeds warning threshold of %d.",
            "Aborting query for table %s, page size %d exceeds fail threshold of %d."),
    PARTITION_KEYS_IN_SELECT(
            "Query with partition keys in IN clause on table %s, with number of partition keys %d exceeds warning threshold of %d.",
            "Aborting query with partition keys in IN clause on table %s, number of partition keys %d exceeds fail threshold of %d."),
    ITEMS_PER_COLLECTION(
            "Detected collection %s with %d items, this exceeds the warning threshold of %d.",
            "Detected collection %s with %d items, this exceeds the failure threshold of %d."),
    COLLECTION_SIZE(
            "Detected collection %s of size %d, this exceeds the warning threshold of %d.",
            "Detected collection %s of size %d, this exceeds the failure threshold of %d."),
    DATA_DISK_USAGE_PERCENTAGE(
            "Replica disk usage exceeds warning threshold",
            "Write request failed because disk usage exceeds failure threshold");

    /// The value of a threshold that is not set.
    public static final long NONE = -1;

    private final String warning;
    private final String failure;

    Threshold(String warning, String failure) {
        this.warning = warning;
        this.failure = failure;
    }

    /// Its name in messages.
    String title() {
        return this == DATA_DISK_USAGE_PERCENTAGE ? "replica_disk_usage" : label();
    }

    /// The beginning of its settings' names.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether a value is on the wrong side of a threshold. The threshold itself is allowed.
    public boolean isViolated(long value, long threshold) {
        return threshold != NONE
                && (this == MINIMUM_REPLICATION_FACTOR ? value < threshold : value > threshold);
    }

    String message(boolean fails, String subject, long value, long threshold) {
        return String.format(Locale.ROOT, fails ? failure : warning, subject, value, threshold);
    }
}
