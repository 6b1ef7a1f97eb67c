io.helenus.engine.node.maintenance.NodePacing$Declarations
io.helenus.engine.node.expiry.SnapshotExpiry$Declarations
io.helenus.engine.node.history.NodeHistory$Declarations
io.helenus.engine.node.automation.AutomationSettings
io.helenus.engine.node.upgrade.UpgradeHold
io.helenus.engine.node.settings.SettingsFeature
io.helenus.engine.node.statements.NodeStatements$Declarations
io.helenus.engine.node.access.ConsoleSettings
