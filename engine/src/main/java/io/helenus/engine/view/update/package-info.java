/// Applies writes to base tables together with their view updates, and sends updates to the view replicas on other
/// nodes. Any thread; updates are computed under the partition lock.
@NullMarked
package io.helenus.engine.view.update;

import org.jspecify.annotations.NullMarked;
