/// What the bytecode of user-defined functions calls so that no function takes more time or memory than it may.
/// [io.helenus.engine.udf.guard.Budget] counts; the others stand for, or come before, methods of the Java library whose
/// costs are not bounded by the size of what they are given.
///
/// Called by generated classes only, on the thread that calls a function. Public, as these come from a class loader
/// of their own; nothing else may use it.
@NullMarked
package io.helenus.engine.udf.guard;

import org.jspecify.annotations.NullMarked;
