/// The schema of a running node: proposes DDL statements to the metadata log, and opens, alters and drops stored
/// tables when a change is applied. Changes are applied on the metadata applier thread.
@NullMarked
package io.helenus.engine.schemaservice;

import org.jspecify.annotations.NullMarked;
