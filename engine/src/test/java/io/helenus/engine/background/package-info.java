/// Tests of the package of the same name.
@NullMarked
package io.helenus.engine.background;

import org.jspecify.annotations.NullMarked;
