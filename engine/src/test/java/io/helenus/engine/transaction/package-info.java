/// Tests of the package of the same name.
@NullMarked
package io.helenus.engine.transaction;

import org.jspecify.annotations.NullMarked;
