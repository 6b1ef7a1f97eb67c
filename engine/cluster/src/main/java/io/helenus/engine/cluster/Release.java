package io.helenus.engine.cluster;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The Helenus release that a node runs. The cluster state stores it as [#text] in [ClusterNode#release], a
/// field that every release passes on without interpreting it.
///
/// @param featureLevel the highest [FeatureLevel] that it supports
/// @param automaticLevel the level up to which the node lets the cluster rise by itself; lower while it holds an upgrade
public record Release(String version, int featureLevel, int automaticLevel) {
    /// This release. The version is that of the build's `pom.xml`.
    public static final Release CURRENT = new Release("2.0.0", FeatureLevel.CURRENT);

    /// A release from before feature levels, which records the Cassandra version that it reports to drivers.
    private static final Release UNKNOWN = new Release("unknown", FeatureLevel.INITIAL);

    private static final Pattern TEXT =
            Pattern.compile(
                    "helenus/(\\S+) level/([1-9]\\d{0,3})(?: hold/([1-9]\\d{0,3}))?(?: .*)?");

    public Release(String version, int featureLevel) {
        this(version, featureLevel, featureLevel);
    }

    public static Release of(ClusterNode node) {
        Matcher matcher = TEXT.matcher(node.release());
        if (!matcher.matches()) {
            return UNKNOWN;
        }
        Release release = new Release(matcher.group(1), Integer.parseInt(matcher.group(2)));
        String hold = matcher.group(3);
        return hold == null ? release : release.holding(Integer.parseInt(hold));
    }

    /// The same release on a node that holds the cluster at a level.
    public Release holding(int level) {
        return new Release(version, featureLevel, Math.min(level, featureLevel));
    }

    /// Whether the node holds an upgrade of a cluster at this level. A hold that the cluster has passed was finalized.
    public boolean holds(int clusterLevel) {
        return clusterLevel <= automaticLevel && automaticLevel < featureLevel;
    }

    public String text() {
        String hold = automaticLevel < featureLevel ? " hold/" + automaticLevel : "";
        return "helenus/" + version + " level/" + featureLevel + hold;
    }
}
