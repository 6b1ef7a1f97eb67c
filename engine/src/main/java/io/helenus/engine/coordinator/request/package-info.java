/// What all coordinator paths share: `ReplicaClient` sends requests to remote replicas and to the local one,
/// `ClientErrors` turns failures into the errors that drivers expect, and waiters and timers wake requests. Any
/// thread.
@NullMarked
package io.helenus.engine.coordinator.request;

import org.jspecify.annotations.NullMarked;
