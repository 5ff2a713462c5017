package grapevine.ordering.secondfactor;

import grapevine.common.Hash128;
import grapevine.ordering.Operation;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Counts one wrong code, as a causal update that all front ends see and that outlasts a restart. A
 * guesser has a few call ids for each day, and each wrong code takes one of them.
 */
public record CountWrongCode(long atMillis) implements Operation {
  /** Three of a million codes are right at a time, so a year of guessing wins once in 90. */
  public static final int DAILY_MAX = 10;

  /**
   * @param guesser names an account, and one of its known devices or all other callers together
   */
  public static List<Hash128> idsOfDay(String guesser, long epochDay) {
    return IntStream.range(0, DAILY_MAX)
        .mapToObj(
            place ->
                Hash128.ofText(
                    "grapevine/wrong-code/1",
                    guesser,
                    Long.toString(epochDay),
                    Integer.toString(place)))
        .toList();
  }
}
