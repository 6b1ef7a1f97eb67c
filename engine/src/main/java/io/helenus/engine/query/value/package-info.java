/// What terms and functions both compute with: byte slices, the per-request `Evaluation` with its memory limit,
/// decimals and time UUIDs. A slice or an evaluation belongs to the thread of one request.
@NullMarked
package io.helenus.engine.query.value;

import org.jspecify.annotations.NullMarked;
