/// Tests of the package of the same name.
@NullMarked
package io.helenus.engine.archive;

import org.jspecify.annotations.NullMarked;
