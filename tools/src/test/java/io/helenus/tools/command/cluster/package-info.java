/// Tests of local clusters without processes.
@NullMarked
package io.helenus.tools.command.cluster;

import org.jspecify.annotations.NullMarked;
