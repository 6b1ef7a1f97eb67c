/// `RESTORE TABLE` against a model, on nodes in processes of their own that share a clock with the test.
@NullMarked
package io.helenus.test.restore;

import org.jspecify.annotations.NullMarked;
