/// The `RequestHandler` of a node. `QueryProcessor` dispatches: `StatementBinder` or `Preparation` binds the statement,
/// `RequestAdmission` admits it, and `ReadExecution`, `WriteExecution` or `SchemaExecution` executes it. Thread-safe;
/// called on the thread that serves the request.
@NullMarked
package io.helenus.engine.query.processor;

import org.jspecify.annotations.NullMarked;
