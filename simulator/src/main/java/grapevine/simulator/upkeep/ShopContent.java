package grapevine.simulator.upkeep;

import java.util.Arrays;
import java.util.BitSet;

/** What a database holds: a number of updates from each machine, and who is erased. Immutable. */
final class ShopContent {
  static final int MACHINES_MAX = 3;
  static final ShopContent EMPTY = new ShopContent(new long[MACHINES_MAX], new BitSet());

  private final long[] counts;
  private final BitSet erased;

  private ShopContent(long[] counts, BitSet erased) {
    this.counts = counts;
    this.erased = erased;
  }

  long updates() {
    return counts[0] + counts[1] + counts[2];
  }

  ShopContent plus(int machine, int updates) {
    long[] more = counts.clone();
    more[machine - 1] += updates;
    return new ShopContent(more, erased);
  }

  ShopContent erasing(int person) {
    BitSet more = (BitSet) erased.clone();
    more.set(person);
    return new ShopContent(counts, more);
  }

  ShopContent withErasuresOf(ShopContent other) {
    BitSet both = (BitSet) erased.clone();
    both.or(other.erased);
    return new ShopContent(counts, both);
  }

  boolean hasErasuresOf(ShopContent other) {
    return withErasuresOf(other).erased.equals(erased);
  }

  ShopContent merge(ShopContent other) {
    if (covers(other)) {
      return this;
    }
    long[] highest = new long[MACHINES_MAX];
    Arrays.setAll(highest, i -> Math.max(counts[i], other.counts[i]));
    return new ShopContent(highest, withErasuresOf(other).erased);
  }

  boolean covers(ShopContent other) {
    return counts[0] >= other.counts[0]
        && counts[1] >= other.counts[1]
        && counts[2] >= other.counts[2];
  }
}
