/// The results of `helenus bench`: their file, the summary on the terminal and the HTML report. Main thread only.
///
/// A result file has one JSON object per line and run, with `"version": 1`. `tools/manual/operate/load-testing.md` lists the members, and the
/// golden file `result-1.jsonl` pins them. Readers ignore members that they do not know.
///
/// The report is one HTML file with inline SVG and no scripts. All text from a result file is escaped.
@NullMarked
package io.helenus.tools.command.bench.result;

import org.jspecify.annotations.NullMarked;
