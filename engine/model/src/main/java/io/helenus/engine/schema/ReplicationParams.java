package io.helenus.engine.schema;

import io.helenus.engine.error.CqlException;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.ReplicationStrategy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/// The replication strategy and replication factors of a keyspace. Immutable, compared by value.
///
/// @param factor copies of each row, for SimpleStrategy
/// @param factorByDatacenter copies of each row in each datacenter, for NetworkTopologyStrategy
/// @param autoFactor the factor up to which the factors follow the number of nodes; 0 if they are fixed
public record ReplicationParams(
        Strategy strategy,
        int factor,
        SortedMap<String, Integer> factorByDatacenter,
        boolean sloppyQuorum,
        int autoFactor) {
    /// Cassandra's replication strategies, by the names of their classes.
    public enum Strategy {
        SIMPLE("SimpleStrategy"),
        NETWORK_TOPOLOGY("NetworkTopologyStrategy"),
        LOCAL("LocalStrategy");

        private final String simpleName;

        Strategy(String simpleName) {
            this.simpleName = simpleName;
        }

        public String simpleName() {
            return simpleName;
        }

        /// The name that clients see.
        public String className() {
            return PACKAGE + simpleName;
        }

        /// @param className with or without its package
        /// @throws CqlException if there is no such strategy, in Cassandra's words
        public static Strategy of(@Nullable String className) {
            if (className == null) {
                throw CqlException.config("Missing replication strategy class");
            }
            String fullName = className.contains(".") ? className : PACKAGE + className;
            for (Strategy strategy : Strategy.values()) {
                if (strategy.className().equals(fullName)) {
                    return strategy;
                }
            }
            if (fullName.equals(PACKAGE + "OldNetworkTopologyStrategy")) {
                throw CqlException.config(
                        "The support for the OldNetworkTopologyStrategy has been removed in C* version"
                                + " 4.0. The keyspace strategy should be switch to"
                                + " NetworkTopologyStrategy");
            }
            throw CqlException.config(
                    "Unable to find replication strategy class '" + fullName + "'");
        }
    }

    private static final String PACKAGE = "org.apache.cassandra.locator.";
    public static final String CLASS = "class";
    public static final String FACTOR = "replication_factor";

    /// Among what is stored; no clients see it, as drivers take all options for numbers of copies.
    private static final String SLOPPY_QUORUM = "sloppy_quorum";

    /// The name of [#autoFactor] in CQL and in storage. Like `sloppy_quorum`, it is not in the map that clients see.
    public static final String AUTO_FACTOR = "auto_replication_factor";

    /// Starts the stored value of [#AUTO_FACTOR], which a data centre of that name therefore cannot have.
    private static final String UP_TO = "up to ";

    private static final String YES = "true"; // no data centre has so many copies

    public static final ReplicationParams LOCAL =
            new ReplicationParams(Strategy.LOCAL, 0, new TreeMap<>(), false, 0);

    public ReplicationParams {
        factorByDatacenter = Collections.unmodifiableSortedMap(factorByDatacenter);
    }

    public static ReplicationParams simple(int factor) {
        return new ReplicationParams(Strategy.SIMPLE, factor, new TreeMap<>(), false, 0);
    }

    public static ReplicationParams networkTopology(Map<String, Integer> factorByDatacenter) {
        return new ReplicationParams(
                Strategy.NETWORK_TOPOLOGY, 0, new TreeMap<>(factorByDatacenter), false, 0);
    }

    /// The same with or without [#hasSloppyQuorum].
    public ReplicationParams withSloppyQuorum(boolean wanted) {
        return new ReplicationParams(strategy, factor, factorByDatacenter, wanted, autoFactor);
    }

    /// @param target 0 fixes the factors
    public ReplicationParams withAutoFactor(int target) {
        return new ReplicationParams(strategy, factor, factorByDatacenter, sloppyQuorum, target);
    }

    /// Whether the factors follow the number of nodes.
    public boolean isAutomatic() {
        return autoFactor > 0;
    }

    /// Whether both put every row on the same nodes.
    public boolean hasSamePlacement(ReplicationParams other) {
        return asMap().equals(other.asMap());
    }

    public boolean hasSameDatacenters(ReplicationParams other) {
        return strategy == other.strategy
                && factorByDatacenter.keySet().equals(other.factorByDatacenter.keySet());
    }

    /// The same with other factors.
    ///
    /// @param resize from a data centre and its factor; the data centre is null for `SimpleStrategy`
    public ReplicationParams resized(ToIntBiFunction<@Nullable String, Integer> resize) {
        SortedMap<String, Integer> factors = new TreeMap<>(factorByDatacenter);
        factors.replaceAll(resize::applyAsInt);
        int simple = strategy == Strategy.SIMPLE ? resize.applyAsInt(null, factor) : factor;
        return new ReplicationParams(strategy, simple, factors, sloppyQuorum, autoFactor);
    }

    /// The factor that applies to the nodes of a data centre, under any strategy.
    public int factorOf(@Nullable String datacenter) {
        return strategy == Strategy.SIMPLE || datacenter == null ? factor : factorIn(datacenter);
    }

    /// The same without more replicas than there are nodes for.
    public ReplicationParams limitedTo(List<Member> nodes) {
        return resized((datacenter, copies) ->
                (int)
                        nodes.stream()
                                .filter(node ->
                                        datacenter == null
                                                || node.location().dataCenter().equals(datacenter))
                                .limit(copies)
                                .count());
    }

    /// The replication factor in a data centre; 0 unless the strategy is `NetworkTopologyStrategy`.
    public int factorIn(String datacenter) {
        return factorByDatacenter.getOrDefault(datacenter, 0);
    }

    /// Whether nodes of a data centre may be replicas.
    public boolean replicatesTo(String datacenter) {
        return strategy == Strategy.SIMPLE || factorIn(datacenter) > 0;
    }

    /// @param copies 0 leaves the data centre out
    public ReplicationParams withFactorIn(String datacenter, int copies) {
        SortedMap<String, Integer> factors = new TreeMap<>(factorByDatacenter);
        factors.compute(datacenter, (_, _) -> copies == 0 ? null : copies);
        return new ReplicationParams(strategy, factor, factors, sloppyQuorum, autoFactor);
    }

    /// What [#stored] gave.
    public static ReplicationParams ofStored(Map<String, String> stored) {
        Map<String, String> options = new TreeMap<>(stored);
        Strategy strategy = Strategy.of(options.remove(CLASS));
        String factor = options.remove(FACTOR);
        boolean sloppyQuorum = options.remove(SLOPPY_QUORUM, YES);
        String auto = options.getOrDefault(AUTO_FACTOR, "");
        int autoFactor = 0;
        if (auto.startsWith(UP_TO)) {
            autoFactor = factor(auto.substring(UP_TO.length()));
            options.remove(AUTO_FACTOR);
        }
        SortedMap<String, Integer> factors = new TreeMap<>();
        options.forEach((datacenter, value) -> factors.put(datacenter, factor(value)));
        return new ReplicationParams(
                strategy, factor == null ? 0 : factor(factor), factors, sloppyQuorum, autoFactor);
    }

    /// `3`, or `3/0`: all of three replicas, none of them transient.
    ///
    /// @throws CqlException if it is neither
    public static int factor(String text) {
        int slash = text.indexOf('/');
        if (slash >= 0 && parse(text.substring(slash + 1)) != 0) {
            throw CqlException.config("Transient replication is not enabled on this node");
        }
        int factor = parse(slash < 0 ? text : text.substring(0, slash));
        if (factor < 0) {
            throw CqlException.config("Replication factor must be non-negative, found " + factor);
        }
        return factor;
    }

    private static int parse(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw CqlException.config("For input string: \"" + text + "\"");
        }
    }

    /// Whether other nodes take writes for replicas that are down, and count for them.
    public boolean hasSloppyQuorum() {
        return sloppyQuorum;
    }

    /// Copies of each row in the whole cluster.
    public int totalFactor() {
        return switch (strategy) {
            case LOCAL -> 1;
            case SIMPLE -> factor;
            case NETWORK_TOPOLOGY ->
                    factorByDatacenter.values().stream().mapToInt(Integer::intValue).sum();
        };
    }

    /// How replicas are found on the ring.
    ///
    /// @throws IllegalStateException for LocalStrategy, which is each node's own affair
    public ReplicationStrategy onRing() {
        return switch (strategy) {
            case SIMPLE -> new ReplicationStrategy.Simple(factor);
            case NETWORK_TOPOLOGY -> new ReplicationStrategy.NetworkTopology(factorByDatacenter);
            case LOCAL -> throw new IllegalStateException("LocalStrategy needs no ring");
        };
    }

    /// Everything but the class, as text.
    public SortedMap<String, String> options() {
        SortedMap<String, String> options = new TreeMap<>();
        if (strategy == Strategy.SIMPLE) {
            options.put(FACTOR, Integer.toString(factor));
        }
        factorByDatacenter.forEach((name, copies) -> options.put(name, copies.toString()));
        return options;
    }

    /// As the schema tables show it.
    public SortedMap<String, String> asMap() {
        SortedMap<String, String> map = options();
        map.put(CLASS, strategy.className());
        return map;
    }

    /// All of it, as text.
    public SortedMap<String, String> stored() {
        SortedMap<String, String> map = asMap();
        if (sloppyQuorum) {
            map.put(SLOPPY_QUORUM, YES);
        }
        if (isAutomatic()) {
            map.put(AUTO_FACTOR, UP_TO + autoFactor);
        }
        return map;
    }

    @Override
    public String toString() {
        return asMap().toString();
    }
}
