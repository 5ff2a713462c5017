package grapevine.replica.link;

import grapevine.common.link.LinkMessage.FrontEndReport;
import grapevine.common.release.ProcessRelease;
import java.util.List;
import java.util.TreeMap;

/**
 * Lists the front ends that have reported in the last five seconds, so that each front end can
 * discover the others. The list has a size limit. Thread-safe.
 */
public final class FrontEndDirectory {
  static final long FORGOTTEN_NANOS = 5_000_000_000L;
  static final int FRONT_ENDS_MAX = 64;

  private record LastReport(FrontEndReport report, ProcessRelease release, long atNanos) {}

  private final TreeMap<String, LastReport> heard = new TreeMap<>();

  /**
   * @param level the feature level that the front end knows
   */
  public synchronized void hear(FrontEndReport report, int level, long nowNanos) {
    LastReport before = heard.get(report.name());
    if (heard.size() < FRONT_ENDS_MAX || before != null) {
      ProcessRelease release =
          before != null && before.release.level() == level
              ? before.release
              : new ProcessRelease(report.name(), "", level);
      heard.put(report.name(), new LastReport(report, release, nowNanos));
    }
  }

  /** Stores which release a known front end runs. */
  public synchronized void runs(ProcessRelease release) {
    heard.computeIfPresent(
        release.process(),
        (name, before) -> new LastReport(before.report, release, before.atNanos));
  }

  /**
   * The releases that the front ends run. If one has not reported its release, only its level is
   * known.
   */
  public synchronized List<ProcessRelease> releases(long nowNanos) {
    forgetSilent(nowNanos);
    return heard.values().stream().map(LastReport::release).toList();
  }

  public synchronized List<FrontEndReport> current(long nowNanos) {
    forgetSilent(nowNanos);
    return heard.values().stream().map(LastReport::report).toList();
  }

  private void forgetSilent(long nowNanos) {
    heard.values().removeIf(entry -> nowNanos - entry.atNanos > FORGOTTEN_NANOS);
  }
}
