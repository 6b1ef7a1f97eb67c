io.helenus.engine.node.expiry.SnapshotExpiry$Declarations
