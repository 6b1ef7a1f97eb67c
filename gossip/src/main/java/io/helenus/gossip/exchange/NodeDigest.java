package io.helenus.gossip.exchange;

import io.helenus.gossip.Endpoint;

/// Summarizes how much of a node's state is known: everything up to `version` of `generation`, or nothing for (0, 0).
/// In a response, a digest requests the later updates.
public record NodeDigest(Endpoint endpoint, long generation, long version) {}
