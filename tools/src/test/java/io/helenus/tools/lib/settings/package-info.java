/// Tests of [io.helenus.tools.lib.settings].
@NullMarked
package io.helenus.tools.lib.settings;

import org.jspecify.annotations.NullMarked;
