/// The query layer: binds statements to the schema, plans them and executes them. The transport passes in a
/// [io.helenus.engine.query.Request] and a writer for the result body; this package does not use sockets.
///
/// [io.helenus.engine.query.QueryProcessor] dispatches: `StatementBinder` or `Preparation` binds the statement,
/// `RequestAdmission` admits it, and `ReadExecution`, `SchemaExecution` or the package `write` executes it.
///
/// A request runs on the calling thread: an event loop, a reader thread or a thread of an embedding application. If
/// it needs I/O on a thread that must not block, it reports that without having changed anything, and the caller
/// runs it again on a thread that may block.
@NullMarked
package io.helenus.engine.query;

import org.jspecify.annotations.NullMarked;
