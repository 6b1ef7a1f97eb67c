package io.helenus.jcstress;

import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.cache.BlockHandle;
import java.util.Arrays;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/// A reader pins a block of a cache with two slabs, while a writer evicts it and reuses its slab.
@JCStressTest
@State
@Outcome(id = "0", expect = Expect.ACCEPTABLE, desc = "A miss")
@Outcome(id = "200", expect = Expect.ACCEPTABLE, desc = "The whole block")
public class SlabStress {
    private final BlockCache cache = new BlockCache(2 << 10);

    public SlabStress() {
        offer(1, 4);
    }

    @Actor
    public void writer() {
        offer(5, 12);
    }

    @Actor
    public void reader(I_Result result) {
        BlockHandle block = new BlockHandle().set(1, 1);
        if (cache.peek(block)) {
            for (int i = 0; i < block.length(); i++) {
                result.r1 += block.array()[block.start() + i];
            }
            block.release();
        }
    }

    private void offer(int first, int last) {
        byte[] bytes = new byte[200];
        BlockHandle key = new BlockHandle();
        for (int offset = first; offset <= last; offset++) {
            Arrays.fill(bytes, (byte) offset);
            cache.offer(key.set(1, offset), bytes, bytes.length, BlockCache.Admission.ALWAYS);
        }
    }
}
