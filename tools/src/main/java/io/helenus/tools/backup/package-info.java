/// `helenus backup`. [io.helenus.engine.backup] takes the backups and defines their format.
///
/// `create` runs on a node. `list`, `verify` and `delete` run on a node too, or with `--from` in this process, which
/// needs no cluster; both ways give the same JSON (`Backups`).
///
/// # A restore
///
/// It runs in this process, as a client with the user's permissions.
///
/// 1. `RestorePlan` selects the tables and their SSTables from the manifests.
/// 2. `SchemaRestore` creates the missing keyspaces, types, functions, tables, indexes and views by CQL. A table keeps
///    its id and its column ids, so its SSTables need no rewriting.
/// 3. `TableLoad` downloads a batch of SSTables, cuts off the ranges that their node did not own, and streams them to the
///    current replicas with [io.helenus.tools.load]. The replicas compute indexes and view updates. The copies of all
///    old replicas are loaded, so the result is their merge.
/// 4. `RoleRestore` creates the roles, last, so that applications cannot log in to a half-restored cluster.
///
/// `RestoreJournal` records each finished step in the work directory, for `--resume`.
///
/// **Threads.** The calling thread does the work and blocks; another one reports the progress.
@NullMarked
package io.helenus.tools.backup;

import org.jspecify.annotations.NullMarked;
