package grapevine.benchmark.compare;

import org.jspecify.annotations.NullMarked;

/**
 * How one order of the steady load has ended for its customer. Times are milliseconds since 1970,
 * so that they can be compared with the times at which the script kills machines.
 *
 * @param copies 2 or 1 for a confirmed order, and 0 if the client gave up
 * @param id the order's id; if the client gave up, the code of the last problem
 */
@NullMarked
record OrderOutcome(String system, long sentMillis, long endedMillis, int copies, String id) {
  static final String WORD = "order";

  static OrderOutcome parse(String line) {
    String[] fields = line.split(" ", -1);
    return new OrderOutcome(
        fields[1],
        Long.parseLong(fields[2]),
        Long.parseLong(fields[3]),
        Integer.parseInt(fields[4]),
        fields[5]);
  }

  boolean isConfirmed() {
    return copies > 0;
  }

  String line() {
    return WORD + " " + system + " " + sentMillis + " " + endedMillis + " " + copies + " " + id;
  }
}
