package grapevine.common.upkeep;

import java.util.Comparator;

/**
 * One life of a shop, from its founding or a restore until the next restore. The highest generation
 * in the repository is the current shop.
 *
 * @param founder a member that all machines of this life know, and no others. It tells two restores
 *     apart that have chosen the same number
 */
public record Generation(long number, String founder) implements Comparable<Generation> {
  private static final Comparator<Generation> ORDER =
      Comparator.comparingLong(Generation::number).thenComparing(Generation::founder);

  @Override
  public int compareTo(Generation other) {
    return ORDER.compare(this, other);
  }
}
