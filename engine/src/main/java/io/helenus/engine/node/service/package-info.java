/// The interface between a node and its features. A feature is a `NodeService`: it takes what it needs from the
/// `NodeContext`, and has one line in the list of services in `Node`.
///
/// | class | purpose |
/// |---|---|
/// | `NodeService` | a feature's verbs, admin routes, virtual tables, metrics and life cycle |
/// | `NodeContext` | the settings, clocks, threads and components that every service may use |
/// | `NodeServices` | the ordered list of services; takes them through each phase |
/// | `NodeParts` | the shutdown order of the services and of everything else that a node has opened |
///
/// # Adding a background job
///
/// 1. Write the job and its `NodeService` in a new package. Its loop is a `BackgroundTask` from `NodeContext.tasks`,
///    which gives it scheduling, backoff, leader selection, pausing and a row in `nodetool tasks`.
/// 2. Add it to the list in `Node`'s constructor. Its position decides when it starts and stops.
/// 3. Declare its setting in `config.Setting`, and read it from `NodeContext.settings`.
/// 4. Return the route of its `nodetool` command from `routes`; the command itself is in the module `tools`.
///
/// A table in `system_views` also needs its definition in `NodeVirtualTables.systemViews`, because the schema is read
/// before any service exists.
@NullMarked
package io.helenus.engine.node.service;

import org.jspecify.annotations.NullMarked;
