package io.helenus.tools.command.upgradecheck;

import java.util.Locale;

/// A change from release 1.3 that the check can detect, in the order of the report.
enum Break {
    INCOMPLETE(
            Level.REQUIRED,
            "A part of the cluster was not checked.",
            "Remove the cause, and repeat the check."),
    FEATURE_LEVEL(
            Level.REQUIRED,
            "A rolling upgrade starts from release 1.3 at feature level 9.",
            "Upgrade all nodes to 1.3, and run 'nodetool finalizeupgrade'."),
    TOPOLOGY(
            Level.REQUIRED,
            "The upgrade needs every node up, and no topology change in progress.",
            "Start or remove the nodes that are down, and finish the changes."),
    REFUSED_SETTINGS(
            Level.REQUIRED,
            "The new release refuses a setting, and does not start.",
            "Correct or remove it."),
    OPEN_NODE(
            Level.REQUIRED,
            "A node beyond loopback does not start unless it authenticates clients and other nodes.",
            "Set HELENUS_ALLOW_UNAUTHENTICATED_ACCESS=true for the upgrade, and close the cluster afterwards."),
    MISSING_GRANTS(
            Level.REQUIRED,
            "Permissions are now enforced, and these roles lack grants.",
            "Grant each what it needs, or set authorizer: AllowAllAuthorizer."),
    BACKUP_SETTINGS(
            Level.REQUIRED,
            "One node's backup settings become the cluster's, and the nodes' differ.",
            "Make them equal on all nodes."),
    DYNAMODB_ENDPOINT(
            Level.REQUIRED,
            "A region serves only the DynamoDB tables that it stores.",
            "Send the requests to a data centre that has replicas."),
    DURABLE_WRITES(
            Level.CHANGED,
            "commitlog_sync defaults to batch, so a write waits for the disk.",
            "Check the volume's latency and IOPS, or set commitlog_sync: periodic."),
    PERMISSIONS(
            Level.CHANGED,
            "An authenticator turns on permissions, so these roles have only their grants.",
            "Review them with LIST ALL PERMISSIONS; nodetool needs grants on ALL MBEANS."),
    MASKS(
            Level.CHANGED,
            "An authenticator turns on masks.",
            "Grant UNMASK to the roles that need the real values."),
    ACCESS_LIMITS(
            Level.CHANGED,
            "Limits to data centres and CIDR groups are now enforced.",
            "Correct the limits, or set cidr_authorizer_mode: MONITOR or the AllowAll authorizer of that kind."),
    UNENFORCED_RULES(
            Level.CHANGED,
            "A node refuses the grants, masks and access limits that it would not enforce.",
            "Remove the setting, or remove such statements from scripts."),
    METRICS_LOGIN(
            Level.CHANGED,
            "Beyond loopback, /metrics needs a login.",
            "Give Prometheus a login now, and scheme: https after the upgrade."),
    SINGLE_SIGN_ON(
            Level.CHANGED,
            "A connection closes when its token expires, and nodes reach the provider through HTTPS_PROXY.",
            "Make drivers supply a fresh token for each connection, or set oidc.close_on_expiry: false."),
    TIMESTAMP_GUARDRAILS(
            Level.CHANGED,
            "The timestamp guardrails of a cassandra.yaml now apply.",
            "Check their values."),
    SNAPSHOT_EXPIRY(
            Level.CHANGED,
            "New automatic snapshots expire after 7 days.",
            "To keep them, set auto_snapshot_ttl: 0s."),
    TIME_WINDOWS(
            Level.CHANGED,
            "An expired time window now waits for repair, and automatic repair is off.",
            "Turn it on, or set tombstone_gc = {'mode': 'timeout'} if the table never overwrites a cell."),
    LOCAL_QUORUM(
            Level.CHANGED,
            "The shell, sql and bulk export read at LOCAL_QUORUM, which these keyspaces cannot reach.",
            "Give --consistency ONE or QUORUM, or set CQLSH_CONSISTENCY."),
    THROUGHPUT_CAPS(
            Level.CHANGED,
            "The OnDemandThroughput of a DynamoDB table or index is now enforced.",
            "Raise a maximum that is too low, or remove it with -1."),
    DYNAMODB_REGIONS(
            Level.CHANGED,
            "A new DynamoDB table exists only in the region that creates it.",
            "After CreateTable, add the other regions with ReplicaUpdates."),
    GLOBAL_TABLES(
            Level.CHANGED,
            "Deleting a replica erases it, and DeleteTable deletes one replica of a global table.",
            "Turn on deletion protection where that must not happen."),
    STOCK_SYNC(
            Level.POSSIBLE,
            "A cassandra.yaml's stock commitlog_sync: periodic is ignored, so a write waits for the disk.",
            "Give each settings file with --config to find out. To keep periodic, write its period as 10s."),
    LIST_ELEMENTS(
            Level.POSSIBLE,
            "A quoted list element with a comma is now one element.",
            "Write [a, b] for two."),
    CLEARTEXT_LOGINS(
            Level.POSSIBLE,
            "A client at a public address must use TLS to log in.",
            "Give these clients TLS, or set allow_cleartext_passwords: true."),
    NEW_PASSWORDS(
            Level.POSSIBLE,
            "A trivial password is refused, and changing a password closes the role's connections.",
            "Choose other passwords in scripts, and rotate with OVERLAP."),
    PREPARED_STATEMENTS(
            Level.POSSIBLE,
            "system.prepared_statements needs SELECT and UNMASK on ALL KEYSPACES.",
            "Grant both."),
    PRIVATE_FILES(
            Level.POSSIBLE,
            "The files of a file:// location are private to their owner.",
            "Run the nodes that share it, and programs that read it, with one user id."),
    AWS_PROFILES(
            Level.POSSIBLE,
            "The AWS SDK now parses profile files.",
            "Save them as UTF-8 without a byte order mark, and write [profile NAME] in ~/.aws/config."),
    SEEDS(
            Level.POSSIBLE,
            "A seed without data waits for the other seeds.",
            "In scripts that create a cluster, start the seeds together."),
    PROTECTIONS(
            Level.POSSIBLE,
            "An option is refused if the nodes do not provide the protection that it asks for.",
            "Turn on encryption or backups, or remove the option from scripts and templates."),
    FUTURE_TIMESTAMPS(
            Level.POSSIBLE,
            "A timestamp more than three days ahead, such as one in nanoseconds, is refused.",
            "If you write such timestamps, set maximum_timestamp_fail_threshold: -1."),
    BATCH_ORDER(
            Level.POSSIBLE,
            "The statements of a batch without USING TIMESTAMP apply in their order.",
            "Where two of them write one cell, put the winning statement last."),
    COUNTER_DELETION(
            Level.POSSIBLE,
            "An increment after the deletion of a counter's column is an error.",
            "Delete the row to restart its counters."),
    OVERFLOW(
            Level.POSSIBLE,
            "Arithmetic, a cast or a sum that overflows is an error.",
            "Cast an operand to a wider type."),
    EARLY_DATES(
            Level.POSSIBLE,
            "A time before 1970 now converts to its own date, not the next.",
            "Correct the dates that were stored that way, above all in keys."),
    CONDITIONAL_SUMS(
            Level.POSSIBLE,
            "In a transaction or an LWT, adding to a null value is an error; a transaction also needs SELECT for it.",
            "Set the column first, or add a condition that it is not null."),
    CONSTRAINTS(
            Level.POSSIBLE,
            "ALTER ... CHECK fails if it omits a constraint of the column.",
            "List all of them, or run ALTER ... DROP CHECK first."),
    AGGREGATES(
            Level.POSSIBLE,
            "A column beside an aggregate is an error if it differs between the rows.",
            "Aggregate it, or read the first row with PER PARTITION LIMIT 1."),
    LIKE_PATTERNS(
            Level.POSSIBLE,
            "A % inside a LIKE pattern is a wildcard.",
            "To find a percent sign, filter the result in the application."),
    VIEW_BUILDS(
            Level.POSSIBLE,
            "A new materialized view refuses reads until it is built.",
            "Wait for 'nodetool viewbuildstatus'."),
    TRUNCATION(
            Level.POSSIBLE,
            "TRUNCATE fails while a local quorum of a range is down, or if its snapshot fails.",
            "Start, replace or remove those nodes first."),
    COLUMN_SNAPSHOTS(
            Level.POSSIBLE,
            "Dropping a column takes a snapshot, which keeps its values.",
            "To free the space, remove it with 'nodetool clearsnapshot'."),
    EXPORT_TTLS(
            Level.POSSIBLE,
            "bulk export adds ttl(...) fields for rows that expire.",
            "Give --no-keep-ttls if the reader expects none."),
    EXPORT_MASKS(
            Level.POSSIBLE,
            "An export refuses to store masks as data.",
            "Grant UNMASK, or add --allow-masks."),
    PARTIAL_ROWS(
            Level.POSSIBLE,
            "The Kafka connector refuses a change feed without postimages.",
            "Enable 'postimage': true, or set partial.rows=true.");

    enum Level {
        /// The upgrade, or an application, fails unless the step is taken first.
        REQUIRED("Do before the upgrade"),
        CHANGED("Changes for this cluster"),
        /// Depends on values, scripts or files that the check cannot see.
        POSSIBLE("May affect this cluster");

        final String heading;

        Level(String heading) {
            this.heading = heading;
        }
    }

    final Level level;
    final String change;
    final String step;

    Break(Level level, String change, String step) {
        this.level = level;
        this.change = change;
        this.step = step;
    }

    /// The name in the report, the changelog and `--ignore`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
