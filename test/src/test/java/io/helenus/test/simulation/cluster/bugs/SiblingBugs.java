package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in tables with siblings.
final class SiblingBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a context covers the versions in its gaps",
                            6_000_001_086L,
                            "siblings lost-messages",
                            "replication/siblings/CausalContext.java",
                            "dot.previous(), dot.counter(), LIVE",
                            "0, dot.counter(), LIVE"),
                    KnownBug.of(
                            "a context covers only two siblings",
                            6_000_000_008L,
                            "siblings",
                            "query/select/SiblingCursor.java",
                            "returned.forEach(sibling -> context.addVersion(",
                            "returned.stream().limit(2).forEach(sibling -> context.addVersion("),
                    KnownBug.of(
                            "a context covers siblings beyond the LIMIT",
                            6_000_000_008L,
                            "siblings",
                            "query/select/SiblingCursor.java",
                            "returned.forEach(sibling -> context.addVersion(",
                            "matches.forEach(sibling -> context.addVersion("),
                    KnownBug.of(
                            "all nodes use one actor",
                            6_000_001_086L,
                            "siblings lost-messages",
                            "replication/siblings/write/Actors.java",
                            "id = random.nextLong();",
                            "id = 7;"),
                    KnownBug.of(
                            "the leader overlooks its own live versions",
                            5_000_000_999L,
                            "siblings lost-messages",
                            "replication/siblings/write/SiblingLeader.java",
                            "dot.actor() == actor.id ?",
                            "dot.actor() == 0 ?"));

    private SiblingBugs() {}
}
