/// The change feed across replicas: `capture` marks writes as changes, `horizon` orders them, `read` merges them, and `audit`
/// delivers those that arrive late.
/// The rows of the log are in `storage.changefeed`, and `SELECT … FROM CHANGES OF` is in `query.changefeed`.
@NullMarked
package io.helenus.engine.replication.changefeed;

import org.jspecify.annotations.NullMarked;
