/// The loops that read statements and pass them to the [Interpreter]. [io.helenus.shell.Shell] picks one and
/// runs it on the calling thread.
///
/// | loop               | input                                                       |
/// |--------------------|-------------------------------------------------------------|
/// | [InteractiveInput] | a terminal: line editing, history and colours with JLine    |
/// | [PlainInput]       | prompts without escape sequences, for pipes and dumb terminals |
/// | [BatchInput]       | `-e`, `-f`, `SOURCE` and standard input                     |
@NullMarked
package io.helenus.shell.input;

import org.jspecify.annotations.NullMarked;
