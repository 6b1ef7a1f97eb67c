/// The entry point of the CQL parser: parses text into a syntax tree, formats a tree as text, and analyses
/// incomplete input for the shell. It does not depend on a schema or on types, and uses no clock, file or network.
/// Thread-safe.
///
/// | class                | what                                                                 |
/// |----------------------|----------------------------------------------------------------------|
/// | [CqlParser]          | one statement's text → [io.helenus.cql.ast.CqlStatement]             |
/// | [CqlSyntaxException] | a syntax error and its position: protocol error 0x2000               |
/// | [CqlFormatter]       | term or type → text that parses to an equal tree                     |
/// | [CqlWords]           | keywords; quoting of names and strings                               |
/// | [StatementSplitter]  | a script or an input buffer → statements and an incomplete remainder |
/// | [CqlHighlighter]     | text → ranges with their classes, for colours                        |
/// | [PasswordRedaction]  | text → text without passwords, for logs, traces and histories        |
/// | [Expected]           | what may come next, for completion                                   |
/// | [OptionNames]        | the options after WITH, for completion and advice                    |
///
/// The grammar is `CqlTokens.g4` and `CqlGrammar.g4`, in the package `io.helenus.cql.grammar`, which is internal to
/// this module. It accepts the language of Cassandra 6. Differences from 5.0, found by running 60 000 mutated statements
/// through both parsers:
///
/// - `EXPLAIN [ANALYZE]` and `RESTORE TABLE` are extensions. Their words remain usable as identifiers.
/// - More is accepted: a comment may end the text without a line break, a minus needs no space (`a -1`), signs may
///   repeat (`- - 5`), `expr (` may have a space, SCHEMA is KEYSPACE, markers and tuples may mix in `(a, b) IN
///   (…)`.
/// - Checked after parsing: which permissions apply to a resource, and whether classes, functions and types exist,
///   which Cassandra checks while it parses.
/// - Less is accepted, because it can only be a mistake: `USING TTL 1 AND TTL 2`; two ACCESS TO (or FROM) of one
///   role; `c = c - 1 - 2`, which Cassandra takes for `c - (1 - 2)`; `c = c 1`; the empty name `""`.
///
/// A parse first runs ANTLR's cheap SLL prediction with a strategy that gives up at the first
/// error. Only if that fails, the same tokens are parsed again with full LL prediction and error
/// messages, so a valid statement costs one pass. Length and nesting are checked before either.
@NullMarked
package io.helenus.cql;

import org.jspecify.annotations.NullMarked;
