package io.helenus.engine.maintenance.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.disk.DiskLevel;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.maintenance.balance.RingLoad.Sample;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.TokenAllocator;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Planner and policy on modelled clusters with three replicas, whose measurements are noisy.
final class BalancePolicyTest {
    private static final ReplicationStrategy STRATEGY =
            ReplicationStrategy.NetworkTopology.of(Map.of("dc", 3));
    private static final long DISK = 1L << 40;
    private static final int REQUEST_SAMPLES = 20_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<UUID, DiskUsage> disks = new TreeMap<>();
    private final BalancePolicy policy = new BalancePolicy();
    private Ring ring = Ring.EMPTY;

    private static Member member(int number, int racks) {
        return new Member(
                new UUID(0, number),
                Endpoint.of(new byte[] {127, 0, 1, (byte) number}, 7000),
                new Location("dc", "rack" + number % racks));
    }

    /// With random tokens. The first `large` nodes have disks of twice the size.
    private void create(int nodes, int racks, int large) {
        Ring.Builder builder = Ring.builder();
        for (int i = 0; i < nodes; i++) {
            long capacity = i < large ? 2 * DISK : DISK;
            builder.add(member(i, racks), random.longs(16).toArray());
            disks.put(
                    new UUID(0, i),
                    new DiskUsage(capacity, capacity / 2, capacity / 2, DiskLevel.NORMAL));
        }
        ring = builder.build();
    }

    private double totalBytes() {
        return 0.4 * DISK * disks.size();
    }

    private RingLoad measure(LongSupplier requestTokens) {
        List<Sample> bytes = new ArrayList<>();
        long left = Long.MIN_VALUE;
        for (long right : TokenDensity.slices(ring)) {
            bytes.add(
                    new Sample(
                            STRATEGY,
                            right,
                            totalBytes()
                                    * new TokenRange(left, right).share()
                                    * random.nextDouble(0.97, 1.03)));
            left = right;
        }
        return RingLoad.of(
                ring,
                disks,
                bytes,
                LongStream.generate(requestTokens)
                        .limit(REQUEST_SAMPLES)
                        .mapToObj(token ->
                                new Sample(
                                        STRATEGY, token, 5_000.0 * disks.size() / REQUEST_SAMPLES))
                        .toList());
    }

    /// The plans that the policy has made and that were carried out.
    private List<BalancePlan> run(int checks, LongSupplier requestTokens) {
        List<BalancePlan> plans = new ArrayList<>();
        for (int i = 0; i < checks; i++) {
            BalancePlan plan = policy.observe(measure(requestTokens)).plan();
            if (plan != null) {
                plans.add(plan);
                ring = plan.ringAfter();
            }
        }
        return plans;
    }

    /// From the replica placement, not from the planner's own accounts.
    private double fullestDisk() {
        double capacity =
                disks.values().stream().mapToDouble(disk -> (double) disk.capacityBytes()).sum();
        return Placement.of(ring, STRATEGY).ownership().entrySet().stream()
                .mapToDouble(each ->
                        each.getValue()
                                / 3
                                * capacity
                                / disks.get(each.getKey().hostId()).capacityBytes())
                .max()
                .orElseThrow();
    }

    /// A share of the requests goes to a narrow range.
    private LongSupplier hotRange(long start, long width, double share) {
        return () ->
                random.nextDouble() < share ? start + random.nextLong(width) : random.nextLong();
    }

    @ParameterizedTest
    @CsvSource({"5, 1, 2", "6, 3, 3", "12, 4, 4", "30, 1, 10"})
    @Tag("ci")
    void bytesConvergeInOnePlanAndThenStay(int nodes, int racks, int large) {
        create(nodes, racks, large);
        assertThat(run(3 * BalancePolicy.SUSTAINED_CHECKS, random::nextLong))
                .singleElement()
                .satisfies(plan -> {
                    double least =
                            plan.shares().stream()
                                    .mapToDouble(share ->
                                            (double)
                                                    Math.max(
                                                            0,
                                                            share.bytesAfter()
                                                                    - share.bytesBefore()))
                                    .sum();
                    assertThat((double) plan.bytes()).isBetween(0.99 * least, 2 * least);
                });
        assertThat(fullestDisk()).isLessThan(1.05);
        assertThat(BalancePlanner.plan(measure(random::nextLong)).shifts()).isEmpty();
    }

    @Test
    @Tag("ci")
    void aHotRangeBetweenTwoTokensIsSplit() {
        create(12, 1, 0);
        ring = BalancePlanner.plan(measure(random::nextLong)).ringAfter();
        LongSupplier requests = hotRange(ring.token(5) + 1, ring.token(6) - ring.token(5), 1);
        assertThat(run(BalancePolicy.SUSTAINED_CHECKS, requests))
                .singleElement()
                .satisfies(plan -> {
                    assertThat(plan.shares())
                            .anyMatch(share -> share.before() > 3.9)
                            .allMatch(share -> share.after() < 2);
                    assertThat((double) plan.bytes()).isLessThan(0.1 * totalBytes());
                });
        assertThat(fullestDisk()).isLessThan(BalancePolicy.BYTES_TRIGGER);
    }

    @Test
    void aFullDiskGainsNothing() {
        create(6, 1, 2);
        UUID full = new UUID(0, 0);
        disks.put(full, new DiskUsage(2 * DISK, DISK / 5, DISK / 2, DiskLevel.NO_NEW_RANGES));
        Ring after = BalancePlanner.plan(measure(random::nextLong)).ringAfter();
        assertThat(
                        RangeMovement.between(
                                Placement.of(ring, STRATEGY), Placement.of(after, STRATEGY)))
                .isNotEmpty()
                .noneMatch(movement -> movement.gained().contains(full));
    }

    @Test
    @Tag("extended")
    void twoHundredNodesMoveDataOnlyForSustainedLoadOnARange() {
        create(200, 1, 0);
        int sustained = BalancePolicy.SUSTAINED_CHECKS;
        long width = Long.MAX_VALUE / 400;
        assertThat(run(2 * sustained, random::nextLong))
                .singleElement()
                .matches(plan -> plan.bytes() < 0.15 * totalBytes());
        assertThat(fullestDisk()).isLessThan(1.05);
        for (int i = 0; i < 6; i++) {
            assertThat(run(2, hotRange(i % 3 * (Long.MAX_VALUE / 2), width, 0.03)))
                    .as("an oscillating load")
                    .isEmpty();
        }
        assertThat(run(sustained + 1, hotRange(42, 1, 0.3))).as("a single key").isEmpty();
        assertThat(policy.observe(measure(hotRange(42, 1, 0.3))).reason())
                .contains("a partition is hot")
                .doesNotContain("42");
        List<BalancePlan> plans = run(3 * sustained, hotRange(0, width, 0.03));
        assertThat(plans.stream().mapToLong(BalancePlan::bytes).sum())
                .isBetween(1L, (long) (0.1 * totalBytes()));
        assertThat(run(sustained + 1, hotRange(0, width, 0.03))).as("after convergence").isEmpty();
        assertThat(policy.observe(measure(hotRange(0, width, 0.03))).reason())
                .isEqualTo("the ring is balanced");
        assertThat(fullestDisk()).isLessThan(BalancePolicy.BYTES_TRIGGER);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void newNodesGetTokensInProportionToTheirDisks(int racks) {
        create(9, racks, 3);
        ring = Ring.EMPTY;
        for (int i = 8; i >= 0; i--) {
            ring =
                    ring.with(
                            member(i, racks),
                            TokenAllocator.allocate(
                                    ring,
                                    member(i, racks),
                                    16,
                                    3,
                                    each -> (double) disks.get(each.hostId()).capacityBytes(),
                                    random));
        }
        // Equal shares would give 1.33. Within one rack, 16 tokens do not reach twice the share.
        assertThat(fullestDisk()).isLessThan(racks == 1 ? 1.2 : 1.05);
    }

    @ParameterizedTest
    @CsvSource({"4, 1, 10", "6, 3, 1000"})
    void aVerySmallDiskIsRelieved(int nodes, int racks, int divisor) {
        create(nodes, racks, 0);
        disks.put(new UUID(0, 0), new DiskUsage(DISK / divisor, 0, DISK / 2, DiskLevel.FULL));
        double before = fullestDisk();
        assertThat(run(BalancePolicy.SUSTAINED_CHECKS, random::nextLong)).hasSize(1);
        assertThat(fullestDisk()).isLessThan(before / 5);
    }
}
