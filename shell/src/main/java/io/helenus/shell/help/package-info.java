/// The texts of `HELP`. [HelpTexts] takes those of shell commands from `help.txt`, and those of CQL from the manual,
/// whose pages the build copies into the jar. To add a CQL topic, link to its section from `manual/cql/index.md`.
@NullMarked
package io.helenus.shell.help;

import org.jspecify.annotations.NullMarked;
