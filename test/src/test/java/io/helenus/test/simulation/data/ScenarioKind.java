package io.helenus.test.simulation.data;

/// Which stories are told of those that seeds make.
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

    boolean has(DataScenario story) {
        return switch (this) {
            case ALL -> true;
            case CRASHES -> story.isOfCrashes();
            case MOVES -> story.isOfMoves();
            case RELOCATIONS -> story.isOfRelocations();
            case DIFFERENCES -> story.hasDifferentReplicas();
        };
    }
}
