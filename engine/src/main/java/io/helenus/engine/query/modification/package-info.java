/// Plans of `INSERT`, `UPDATE` and `DELETE`, with their `IF` clauses. `ModificationAnalyzer` builds an immutable
/// `ModificationPlan`. Writes, transactions and the bulk writer use it to encode bound values as mutations, into
/// buffers of their own thread.
@NullMarked
package io.helenus.engine.query.modification;

import org.jspecify.annotations.NullMarked;
