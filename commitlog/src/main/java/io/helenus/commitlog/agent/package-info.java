/// The commit log's background jobs as units of work (`LogAgent`), and the thread that runs one (`LogAgentRunner`). The node's
/// wiring starts a runner for each agent; tests call the agents themselves.
@NullMarked
package io.helenus.commitlog.agent;

import org.jspecify.annotations.NullMarked;
