io.helenus.engine.node.maintenance.NodePacing$Declarations
io.helenus.engine.node.expiry.SnapshotExpiry$Declarations
io.helenus.engine.node.automation.AutomationSettings
io.helenus.engine.node.upgrade.UpgradeHold
