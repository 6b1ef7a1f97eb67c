/// `helenus upgradecheck`: lists the breaks of this release that affect a running cluster of the previous one. It only reads, on
/// one thread, and uses only routes that the previous release has.
///
/// | class | job |
/// |---|---|
/// | `Break` | each break that can be detected, with its upgrade step. The changelog has a row with the same name |
/// | `UpgradeCheckCommand` | checks the feature level and the topology |
/// | `FileChecks` | checks a settings file |
/// | `Findings` | collects and prints the breaks that were found, with what each affects |
///
/// A source that cannot be read fails the command, so a partial check never looks clean.
@NullMarked
package io.helenus.tools.command.upgradecheck;

import org.jspecify.annotations.NullMarked;
