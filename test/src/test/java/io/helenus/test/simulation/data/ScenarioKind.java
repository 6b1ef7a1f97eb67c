package io.helenus.test.simulation.data;

/// Which scenarios are told of those that seeds make.
enum ScenarioKind {
    ALL,
    /// In which nodes crash all the time under conditional writes, and nothing else happens.
    CRASHES,
    /// In which nodes join the cluster and leave it.
    MOVES,
    /// In which a keyspace is replicated on more nodes, on fewer or on others.
    RELOCATIONS,
    /// In which replicas often do not hear of a write.
    DIFFERENCES;

    boolean has(DataScenario scenario) {
        return switch (this) {
            case ALL -> true;
            case CRASHES -> scenario.isOfCrashes();
            case MOVES -> scenario.isOfMoves();
            case RELOCATIONS -> scenario.isOfRelocations();
            case DIFFERENCES -> scenario.hasDifferentReplicas();
        };
    }
}
