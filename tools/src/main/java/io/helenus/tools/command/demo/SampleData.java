package io.helenus.tools.command.demo;

import io.helenus.engine.EmbeddedSession;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SplittableRandom;

/// Creates the keyspace `messaging` with a week of generated messages. Only their times differ between runs.
final class SampleData {
    static final String KEYSPACE = "messaging";
    static final int MESSAGES = 500;

    private static final Duration INTERVAL = Duration.ofDays(7).dividedBy(MESSAGES);
    private static final List<String> USERS =
            List.of("ada", "bob", "chen", "dara", "eve", "femi", "gita", "hugo", "ines", "jun");
    private static final List<String> OPENINGS =
            List.of("Lunch", "Coffee", "Code review", "A short call", "Chess", "Cinema", "A walk");
    private static final List<String> ENDINGS =
            List.of("today?", "tomorrow?", "at noon?", "on Friday?", "next week?", "sounds good");

    private SampleData() {}

    static void load(EmbeddedSession session, Instant now) {
        var _ =
                session.execute(
                        "CREATE KEYSPACE messaging WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': %s}"
                                .formatted(DemoCluster.NODES_PER_DATA_CENTER));
        var _ = session.execute("CREATE TABLE messaging.users (name text PRIMARY KEY, email text)");
        var _ =
                session.execute(
                        """
                        CREATE TABLE messaging.inbox (
                          recipient text, sent timestamp, sender text, body text,
                          PRIMARY KEY ((recipient), sent, sender)
                        ) WITH CLUSTERING ORDER BY (sent DESC, sender ASC)
                          AND default_time_to_live = 2592000
                          AND compaction = {'class': 'TimeWindowCompactionStrategy',
                            'compaction_window_unit': 'DAYS', 'compaction_window_size': 1}\
                        """);
        for (String user : USERS) {
            var _ =
                    session.execute(
                            "INSERT INTO messaging.users (name, email) VALUES (?, ?)",
                            user,
                            user + "@example.com");
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int age = MESSAGES; age > 0; age--) {
            Instant sent = now.minus(INTERVAL.multipliedBy(age)).truncatedTo(ChronoUnit.SECONDS);
            int recipient = random.nextInt(USERS.size());
            int sender = (recipient + random.nextInt(1, USERS.size())) % USERS.size();
            // The write time decides a row's compaction window.
            var _ =
                    session.execute(
                            "INSERT INTO messaging.inbox (recipient, sent, sender, body) VALUES (?, ?, ?, ?) USING TIMESTAMP ?",
                            USERS.get(recipient),
                            sent,
                            USERS.get(sender),
                            anyOf(OPENINGS, random) + " " + anyOf(ENDINGS, random),
                            ChronoUnit.MICROS.between(Instant.EPOCH, sent));
        }
    }

    private static String anyOf(List<String> texts, SplittableRandom random) {
        return texts.get(random.nextInt(texts.size()));
    }
}
