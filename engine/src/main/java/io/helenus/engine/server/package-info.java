/// A node's ports and what guards them: the native protocol (`transport`), the admin API, the web console, metrics and
/// bulk loading, with authentication and the audit log. `schema` applies schema changes to the running node.
@NullMarked
package io.helenus.engine.server;

import org.jspecify.annotations.NullMarked;
