/// Tests of `helenus bench`, against a node in this process.
@NullMarked
package io.helenus.tools.bench;

import org.jspecify.annotations.NullMarked;
