/// Gives materialized views the rows that their tables had before them, in the background.
///
/// Each node goes through the rows that it has of a base table, in order of tokens, and writes what follows from them as
/// if they had just been written ([io.helenus.engine.view.build.BaseRowSource]). New writes reach a view from the moment on
/// in which it is there, and what a view is told may come twice and in any order: so nobody has to wait, a build goes on
/// after a restart where it was, and one that starts over does no harm.
///
/// [io.helenus.engine.view.build.ViewBuilds] is told of each schema by the node, and asked by the tables and commands that
/// show how far it is. How far it is is only kept once the view has the rows on disk.
@NullMarked
package io.helenus.engine.view.build;

import org.jspecify.annotations.NullMarked;
