package io.helenus.engine.compaction;

import io.helenus.engine.compaction.Compactions.Kind;
import io.helenus.engine.compaction.output.OutputBoundaries;
import io.helenus.engine.compaction.strategy.CompactionCandidate;
import io.helenus.engine.compaction.strategy.CompactionCandidate.Target;
import io.helenus.engine.compaction.strategy.CompactionStrategy;
import io.helenus.engine.compaction.strategy.SSTableStats;
import io.helenus.engine.compaction.strategy.TableCompaction.Overlapping;
import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.directory.Generations;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Plans the compactions of an operator's request. Stateless.
final class OperatorPlans {
    private OperatorPlans() {}

    /// What is left of a file overlaps nothing that it did not.
    static Target sameLevel(SSTable file) {
        return Target.sameLevel(file.file().level());
    }

    static List<SSTable> intact(TableState table) {
        return table.store.sstables().stream().filter(file -> !file.isDamaged()).toList();
    }

    /// Leaves cold SSTables out: merged with the newest window, they would all return to the local disk.
    static List<CompactionPlan> major(TableState table, boolean splitOutput) {
        List<SSTable> files = intact(table).stream().filter(file -> !file.isCold()).toList();
        List<SSTableStats> facts = table.facts(files);
        CompactionStrategy strategy = CompactionStrategy.of(table.settings);
        List<CompactionPlan> plans = new ArrayList<>();
        for (boolean repaired : new boolean[] {false, true}) {
            List<SSTableStats> group =
                    facts.stream().filter(file -> file.repaired() == repaired).toList();
            for (CompactionCandidate pick :
                    strategy.major(
                            group,
                            splitOutput
                                    && CompactionCandidate.bytes(group) / 2 <= table.fileBytes())) {
                Set<Long> chosen = new HashSet<>();
                pick.files().forEach(file -> chosen.add(file.generation()));
                plans.add(
                        CompactionPlan.merge(
                                Kind.MAJOR,
                                files.stream()
                                        .filter(file -> chosen.contains(file.generation()))
                                        .toList(),
                                pick.cut(),
                                pick.target(),
                                table.settings.overlapping()));
            }
        }
        return plans;
    }

    /// @throws IllegalArgumentException if a file is not in the table, or is damaged
    static void requireIntact(TableStore table, List<SSTable> files) {
        Set<SSTable> present = new HashSet<>(table.sstables());
        for (SSTable file : files) {
            if (!present.contains(file)) {
                throw new IllegalArgumentException(file + " is not in table " + table);
            }
            if (file.isDamaged()) {
                throw new IllegalArgumentException(file + " is damaged");
            }
        }
    }

    static List<CompactionPlan> matching(TableState table, Predicate<SSTable> chosen) {
        return userDefined(table, intact(table).stream().filter(chosen).toList());
    }

    static List<CompactionPlan> userDefined(TableState table, List<SSTable> files) {
        if (files.isEmpty()) {
            return List.of();
        }
        OutputBoundaries cut = CompactionStrategy.of(table.settings).cut(table.facts(files));
        return List.of(
                CompactionPlan.merge(
                        Kind.USER_DEFINED,
                        files,
                        cut,
                        files.size() == 1 ? sameLevel(files.getFirst()) : Target.NONE,
                        table.settings.overlapping()));
    }

    /// Each file alone, those with the oldest data first.
    static List<CompactionPlan> oneByOne(
            TableState table, Kind kind, Overlapping overlapping, Predicate<SSTable> chosen) {
        List<CompactionPlan> plans = new ArrayList<>();
        for (SSTable file :
                intact(table).stream()
                        .filter(chosen)
                        .sorted(Comparator.comparingLong(each -> each.file().maxTimestamp()))
                        .toList()) {
            OutputBoundaries cut =
                    CompactionStrategy.of(table.settings).cut(table.facts(List.of(file)));
            plans.add(CompactionPlan.merge(kind, List.of(file), cut, sameLevel(file), overlapping));
        }
        return keepingFragmentSets(table, plans);
    }

    /// Has the rewritten fragments of an SSTable form a set again, so that the strategy does not merge them.
    ///
    /// @param plans each reads one file at most
    private static List<CompactionPlan> keepingFragmentSets(
            TableState table, List<CompactionPlan> plans) {
        Map<Long, FragmentSet> sets = new HashMap<>();
        List<CompactionPlan> grouped = new ArrayList<>();
        for (CompactionPlan plan : plans) {
            long unit = Generations.unit(plan.all().getFirst().generation());
            FragmentSet set = sets.computeIfAbsent(unit, _ -> new FragmentSet(table.store));
            grouped.add(unit == 0 ? plan : plan.withCut(plan.cut().asFragmentsOf(set)));
        }
        return grouped;
    }

    /// The owned ranges that overlap a file.
    static List<TokenRange> keptOf(SSTable file, List<TokenRange> owned) {
        return owned.stream().filter(tokens(file)::overlaps).toList();
    }

    private static boolean covers(List<TokenRange> kept, SSTable file) {
        return new RangeSet(kept).covers(tokens(file));
    }

    private static TokenRange tokens(SSTable file) {
        return TokenKeys.range(file.file().firstKey(), file.file().lastKey());
    }

    /// The files that a partial cleanup may rewrite before they are due, because they hold up newer ones. Does I/O.
    static Set<SSTable> rewritableEarly(TableState table) {
        Set<SSTable> files = new HashSet<>(); // never iterated
        if (!DiskSpaceBudget.isPinned(table.store)) {
            intact(table).stream()
                    .filter(file -> !file.isCold() && !file.isShared())
                    .forEach(files::add);
        }
        return files;
    }

    /// The files that a partial cleanup drops or rewrites. Does I/O.
    static Set<SSTable> dueForCleanup(
            TableState table, List<TokenRange> owned, DepartingRanges departing) {
        boolean freesSpace = !DiskSpaceBudget.isPinned(table.store);
        // Every streaming session pins the wide files, which then stay beside their copies.
        boolean hasSpareSpace = !table.store.engine().budgets().volume().isNearlyFull();
        Set<SSTable> due = new HashSet<>(); // never iterated
        List<SSTable> pinned = table.store.retain(intact(table));
        try {
            for (SSTable file : pinned) {
                List<TokenRange> kept = keptOf(file, owned);
                boolean isWorthwhile =
                        departing.isWide(file)
                                ? hasSpareSpace
                                : !kept.isEmpty()
                                        && !covers(kept, file)
                                        && departing.isWorthRewriting(file, kept);
                // A file that a snapshot holds would stay on the disk beside its copy.
                if (kept.isEmpty() || (freesSpace && isWorthwhile && !file.isShared())) {
                    due.add(file);
                }
            }
        } finally {
            pinned.forEach(SSTable::release);
        }
        return due;
    }

    /// Files that hold only what is owned are left as they are, and those that hold none are dropped with one manifest edit.
    ///
    /// @param mayAdd see [CleanupOrder#withOlderFiles]
    static List<CompactionPlan> cleanup(
            TableState table,
            CleanupOrder order,
            DepartingRanges departing,
            Predicate<SSTable> chosen,
            Predicate<SSTable> mayAdd) {
        List<SSTable> foreign = new ArrayList<>();
        List<SSTable> rewritten = new ArrayList<>();
        for (SSTable file : CleanupOrder.withOlderFiles(intact(table), chosen, mayAdd)) {
            List<TokenRange> kept = keptOf(file, order.kept());
            if (kept.isEmpty()) {
                foreign.add(file);
            } else if (!covers(kept, file) || departing.isWide(file)) {
                rewritten.add(file);
            }
        }
        // The small files free the space that the large ones need. Those with deletions follow,
        // still oldest first, so that few have to be deferred.
        rewritten.sort(
                Comparator.comparingLong(file ->
                        CleanupOrder.hasDeletions(file) ? Long.MAX_VALUE : file.file().bytes()));
        List<CompactionPlan> plans = new ArrayList<>(drop(order, foreign));
        for (SSTable file : rewritten) {
            plans.add(
                    new CompactionPlan(
                            Kind.CLEANUP,
                            List.of(file),
                            List.of(),
                            OutputBoundaries.NONE,
                            sameLevel(file),
                            Overlapping.NONE,
                            order,
                            1));
        }
        return keepingFragmentSets(table, plans).stream()
                .map(plan -> cutAt(departing, plan))
                .toList();
    }

    /// The plan that drops files without owned rows, if there are any.
    static List<CompactionPlan> drop(CleanupOrder order, List<SSTable> foreign) {
        return foreign.isEmpty()
                ? List.of()
                : List.of(
                        new CompactionPlan(
                                Kind.CLEANUP,
                                List.of(),
                                foreign,
                                OutputBoundaries.NONE,
                                Target.NONE,
                                Overlapping.NONE,
                                order,
                                1));
    }

    private static CompactionPlan cutAt(DepartingRanges departing, CompactionPlan cleanup) {
        List<TokenRange> kept = cleanup.owned();
        if (kept == null) {
            return cleanup;
        }
        SSTable file = cleanup.files().getFirst();
        List<Long> cuts = departing.cuts(file, kept);
        return cuts.isEmpty()
                ? cleanup
                : cleanup.withCut(
                        cleanup.cut().asFragmentsOf(new FragmentSet(file.table())).alsoAt(cuts));
    }
}
