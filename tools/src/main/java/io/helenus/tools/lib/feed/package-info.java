/// The change feed client of `helenus changes` and of the Kafka connector. Each object is used by one thread.
///
/// [FeedCursor] requests the pages of the snapshot and of the feed through [FeedClient], and turns whole changes into
/// [ChangeEvent]s, which say what each member of Debezium's envelope holds.
///
/// `tools/kafka` compiles this package too, with the few classes that its `pom.xml` lists. So they are Java 17 and depend only
/// on the Java driver.
@NullMarked
package io.helenus.tools.lib.feed;

import org.jspecify.annotations.NullMarked;
