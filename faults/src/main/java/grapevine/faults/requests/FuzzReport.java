package grapevine.faults.requests;

import grapevine.faults.requests.RequestGenerator.Made;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts the responses to generated requests, and keeps the requests that got a wrong response.
 * Thread-safe.
 */
public final class FuzzReport {
  private static final int WRONG_MAX = 20;
  private static final int SLOWEST = 5;
  private static final int SHOWN_CHARS_MAX = 2_000;

  private final int operations;
  private final Map<Integer, Long> statuses = new TreeMap<>();
  private final TreeSet<String> successful = new TreeSet<>();
  private final List<String> wrong = new ArrayList<>();
  private final Map<String, Long> nanosMax = new HashMap<>();
  private long answered;
  private long closed;

  FuzzReport(int operations) {
    this.operations = operations;
  }

  synchronized void answered(Made made, int status, long tookNanos) {
    answered++;
    nanosMax.merge(made.operation().toString(), tookNanos, Math::max);
    statuses.merge(status, 1L, Long::sum);
    if (status < 300) {
      successful.add(made.operation().toString());
    }
  }

  synchronized void wrong(Made made, String what) {
    String request = made.request().toString();
    String shown = request.substring(0, Math.min(request.length(), SHOWN_CHARS_MAX));
    wrong.add(what + " to a request of " + made.caller().name() + ":\n" + shown);
  }

  /** A connection was closed between two requests. */
  synchronized void closed() {
    closed++;
  }

  synchronized void broken(String what, Exception why) {
    wrong.add(what + ": " + why);
  }

  /** More of them would say nothing new. */
  synchronized boolean isFull() {
    return wrong.size() >= WRONG_MAX;
  }

  /** Whether all answers are right. Without a success in most operations, they prove little. */
  public synchronized boolean isGood() {
    return wrong.isEmpty();
  }

  /** What was wrong, the operations with the slowest answers, and in the last line the totals. */
  public synchronized List<String> lines() {
    List<String> lines = new ArrayList<>(wrong);
    nanosMax.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(SLOWEST)
        .map(it -> "slowest: %,d ms for %s".formatted(it.getValue() / 1_000_000, it.getKey()))
        .forEach(lines::add);
    lines.add(
        "%d requests answered, %d wrongly; %d connections closed; %d of %d operations succeeded; %s"
            .formatted(answered, wrong.size(), closed, successful.size(), operations, statuses));
    return lines;
  }
}
