/// The CQL shell: reads statements and commands from a terminal, a file or standard input, sends the
/// statements to a Helenus or a Cassandra through the Java driver, and prints what comes back as
/// `cqlsh` does.
///
/// ```
/// ShellCommand ── options ──► Shell ──► InteractiveInput, PlainInput or BatchInput ── one statement ──►
///   Interpreter ──┬─ a command of the shell ──► CommandRunner
///                 └─ CQL ──► StatementRunner ──► CqlClient (DriverClient) ──► server
///                                  └──► format ──► Output
/// ```
///
/// | package      | job                                                              |
/// |--------------|------------------------------------------------------------------|
/// | this one     | entry points, and the options and environment that the others read |
/// | `input`      | the loops that read statements                                   |
/// | `syntax`     | splitting statements, parsing shell commands                     |
/// | `completion` | Tab completion                                                   |
/// | `execution`  | running a command and printing its result                        |
/// | `client`     | the connection to the server                                     |
/// | `format`     | values and tables as text                                        |
/// | `copy`       | the service interface of COPY                                    |
/// | `text`       | decoding input files                                             |
///
/// [ShellCommand] is the command line, mounted by the launcher as `helenus shell` and `cqlsh`;
/// [Shell#run] is the same without a command line. Everything runs on the thread that called it; the
/// driver's own threads only complete the future that this thread waits for, and a Ctrl-C interrupts
/// that wait. Streams, environment variables, terminal and clock come in as a [ShellEnvironment], so
/// that a test can be all of them. `CqlClient` is the seam to the server.
///
/// | exit code | means                                                         |
/// |----------:|---------------------------------------------------------------|
/// |         0 | done                                                          |
/// |         1 | no connection, or the statements cannot be read               |
/// |         2 | a statement or command failed, or the command line was wrong  |
///
/// Statements are text in UTF-8, or what a byte order mark or `--input-encoding` says; what is not text is
/// refused with its place, and of a file that has any nothing is run.
///
/// `InteractiveInput` edits lines and colours them, with JLine. Where input or output is no terminal, or
/// `TERM` is `dumb` or not set, `PlainInput` writes prompts and answers, and no escape sequence ever.
///
/// After a failed statement the rest of a file or of standard input is still run, as in `cqlsh`. An
/// interactive session ends with 0 whatever failed in it.
@NullMarked
package io.helenus.shell;

import org.jspecify.annotations.NullMarked;
