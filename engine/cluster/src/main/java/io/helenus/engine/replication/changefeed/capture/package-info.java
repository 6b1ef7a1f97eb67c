/// Change capture on the coordinator: declares the mutations of a client's request to be changes, by appending the
/// change mark of [io.helenus.engine.storage.changefeed].
///
/// | class | purpose |
/// |---|---|
/// | `ChangeCapture` | marks the mutations of a write, a batch, an LWT or a transaction, and builds events |
/// | `FeedScope` | the region and the consistency levels of a global table's feed |
/// | `Audience` | the consumers that read the same quorums |
/// | `LateChange` | makes the change that delivers a late write |
/// | `RowImages` | reads the written rows and computes their preimage and postimage |
///
/// The query layer calls it once a request's mutations are final, and before they are sent, logged or proposed. Whatever
/// replays those bytes therefore repeats the same change instead of making another. It runs on the request's thread, and
/// blocks only to read the rows of a table with images.
@NullMarked
package io.helenus.engine.replication.changefeed.capture;

import org.jspecify.annotations.NullMarked;
