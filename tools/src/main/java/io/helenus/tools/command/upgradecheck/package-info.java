/// `helenus upgradecheck`: lists the breaks of this release that affect a running cluster of the previous one. It only reads, on
/// one thread, and uses only routes and tables that the previous release has.
///
/// | class | job |
/// |---|---|
/// | `Break` | each break that can be detected, with its upgrade step. The changelog has a row with the same name |
/// | `ClusterFacts` | what the admin API reports: nodes, their settings, connections and statement statistics |
/// | `Catalog` | the schema and the roles, read with CQL |
/// | `NodeChecks`, `FileChecks`, `SchemaChecks`, `RoleChecks`, `StatementChecks` | find the breaks, and name what each affects |
/// | `Findings` | collects and prints them |
///
/// A source that cannot be read is itself a finding, so a partial check never looks clean. Statement statistics have no
/// literals: a break that depends on a value is only reported as possible.
@NullMarked
package io.helenus.tools.command.upgradecheck;

import org.jspecify.annotations.NullMarked;
