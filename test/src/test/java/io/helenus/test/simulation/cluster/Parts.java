package io.helenus.test.simulation.cluster;

import io.helenus.test.simulation.cluster.backup.RecoveryParts;
import io.helenus.test.simulation.cluster.copies.CopyChecker;
import io.helenus.test.simulation.cluster.fault.DiskFaults;
import io.helenus.test.simulation.cluster.fault.MetadataLag;
import io.helenus.test.simulation.cluster.fault.NetworkFaults;
import io.helenus.test.simulation.cluster.fault.ProcessFaults;
import io.helenus.test.simulation.cluster.feed.FeedFaults;
import io.helenus.test.simulation.cluster.feed.PlainFeedWorkload;
import io.helenus.test.simulation.cluster.feed.SerialFeedWorkload;
import io.helenus.test.simulation.cluster.growth.GrowthParts;
import io.helenus.test.simulation.cluster.model.Convergence;
import io.helenus.test.simulation.cluster.model.Leftovers;
import io.helenus.test.simulation.cluster.model.LongLivedRows;
import io.helenus.test.simulation.cluster.model.Residency;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.cluster.operator.BulkLoads;
import io.helenus.test.simulation.cluster.operator.Configuration;
import io.helenus.test.simulation.cluster.operator.Handovers;
import io.helenus.test.simulation.cluster.operator.HeldUpgrade;
import io.helenus.test.simulation.cluster.operator.Maintenance;
import io.helenus.test.simulation.cluster.operator.ReplicationOptions;
import io.helenus.test.simulation.cluster.operator.RuntimeSettings;
import io.helenus.test.simulation.cluster.operator.SchemaChanges;
import io.helenus.test.simulation.cluster.operator.TableReplications;
import io.helenus.test.simulation.cluster.operator.TopologyChanges;
import io.helenus.test.simulation.cluster.procedure.Procedures;
import io.helenus.test.simulation.cluster.rows.BatchWorkload;
import io.helenus.test.simulation.cluster.rows.CounterWorkload;
import io.helenus.test.simulation.cluster.rows.RowWorkload;
import io.helenus.test.simulation.cluster.serial.DynamoWorkload;
import io.helenus.test.simulation.cluster.serial.HotWorkload;
import io.helenus.test.simulation.cluster.serial.LwtWorkload;
import io.helenus.test.simulation.cluster.serial.PaxosFaults;
import io.helenus.test.simulation.cluster.serial.TransactionWorkload;
import io.helenus.test.simulation.cluster.siblings.SiblingWorkload;
import io.helenus.test.simulation.cluster.site.MixedRegions;
import io.helenus.test.simulation.cluster.site.SiteFailover;
import java.util.ArrayList;
import java.util.List;

/// Everything that a scenario draws from, in the order in which it settles and is checked.
final class Parts {
    private Parts() {}

    static List<Workload> workloads(Scenario scenario) {
        if (scenario.plan.has(GrowthParts.NAME)) {
            return GrowthParts.workloads(scenario);
        }
        List<Workload> all = new ArrayList<>();
        all.add(new RowWorkload(scenario));
        all.add(new CounterWorkload(scenario));
        all.add(new PlainFeedWorkload(scenario));
        all.add(new SerialFeedWorkload(scenario));
        all.add(new SiblingWorkload(scenario));
        all.add(new BatchWorkload(scenario));
        all.add(new LwtWorkload(scenario));
        all.add(new TransactionWorkload(scenario));
        all.add(new DynamoWorkload(scenario));

        // It is busy enough alone. Omitting the others from a seed must not draw it.
        Plan plan = scenario.plan;
        all.add(
                new HotWorkload(
                        scenario,
                        all.stream()
                                .noneMatch(each -> plan.has(each.name) || plan.omits(each.name))));
        return all;
    }

    /// The scenario has its workloads by now.
    static List<Part> all(Scenario scenario) {
        if (scenario.plan.has(GrowthParts.NAME)) {
            return GrowthParts.all(scenario);
        }
        List<Part> all = new ArrayList<>();
        all.add(new MixedRegions(scenario));
        all.add(new Configuration(scenario));
        all.add(new ProcessFaults(scenario));
        all.add(new NetworkFaults(scenario));
        all.add(new FeedFaults(scenario));
        all.add(new DiskFaults(scenario));
        all.add(new PaxosFaults(scenario));
        all.add(new TopologyChanges(scenario));
        all.add(new SchemaChanges(scenario));
        all.add(new MetadataLag(scenario));
        all.add(new Maintenance(scenario));
        all.add(new RuntimeSettings(scenario));
        all.add(new BulkLoads(scenario));
        all.add(new HeldUpgrade(scenario));
        int beforeWorkloads = all.size();
        all.addAll(scenario.workloads);
        all.add(new Convergence(scenario));
        all.add(new Leftovers(scenario));
        all.add(new TableReplications(scenario));
        all.add(new Residency(scenario));
        all.addAll(RecoveryParts.all(scenario));
        // These draw last, because they depend on the other draws.
        all.addAll(beforeWorkloads, Procedures.all(scenario));
        all.add(new Handovers(scenario));
        all.add(new ReplicationOptions(scenario));
        all.add(new LongLivedRows(scenario));
        all.add(new CopyChecker(scenario));
        all.add(new SiteFailover(scenario));
        return all;
    }
}
