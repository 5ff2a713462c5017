package grapevine.simulator.upkeep;

import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.upkeep.BackupSimulation.Event;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Runs a year of backups, a revocation and a year of certificates for each seed. */
public final class UpkeepCampaign {
  private static final int DAYS = 365;
  private static final int VIOLATIONS_MAX = 10;

  /** Fewer seeds can lack an event by chance. */
  private static final int SEEDS_FOR_ALL_EVENTS = 50;

  /** What {@code --json} prints. */
  public record Result(long years, Map<Event, Long> events, List<String> violations) {
    public List<String> lines() {
      List<String> lines = new ArrayList<>();
      events.forEach(
          (event, count) ->
              lines.add(String.format(Locale.ROOT, "  %-28s %,13d", event.words(), count)));
      lines.addAll(violations);
      lines.add(String.format(Locale.ROOT, "%d years, %d violations", years, violations.size()));
      return lines;
    }
  }

  private final Map<Event, Long> events = new EnumMap<>(Event.class);
  private final List<String> violations = new ArrayList<>();
  private long years;

  private UpkeepCampaign() {}

  /** Throws an {@link InvariantViolated} if a promise is broken. */
  public static Map<Event, Long> runYear(long seed, @Nullable Consumer<String> trace) {
    BackupSimulation backups = new BackupSimulation(seed, new ModelRepository.Mirror() {}, trace);
    backups.run(DAYS);
    backups.calmDown();
    RevocationSimulation.run(seed);
    CertificateSimulation.run(seed, 1);
    return backups.counts();
  }

  /**
   * @param onProgress gets the number of years so far, from one thread at a time
   */
  public static Result run(
      long first,
      long last,
      int threads,
      @Nullable Consumer<String> trace,
      LongConsumer onProgress) {
    UpkeepCampaign campaign = new UpkeepCampaign();
    ForkJoinPool pool = new ForkJoinPool(threads);
    try {
      LongStream seeds = LongStream.rangeClosed(first, last).parallel();
      pool.submit(() -> seeds.forEach(seed -> campaign.add(seed, trace, onProgress))).join();
    } finally {
      pool.shutdown();
    }
    return campaign.result();
  }

  private void add(long seed, @Nullable Consumer<String> trace, LongConsumer onProgress) {
    try {
      if (!isHopeless()) {
        count(runYear(seed, trace), onProgress);
      }
    } catch (InvariantViolated e) {
      note("VIOLATION in seed " + seed + ": " + e.getMessage());
    }
  }

  private synchronized boolean isHopeless() {
    return violations.size() >= VIOLATIONS_MAX;
  }

  private synchronized void note(String violation) {
    violations.add(violation);
  }

  private synchronized void count(Map<Event, Long> ofYear, LongConsumer onProgress) {
    ofYear.forEach((event, count) -> events.merge(event, count, Long::sum));
    onProgress.accept(++years);
  }

  private synchronized Result result() {
    for (Event event : Event.values()) {
      if (years >= SEEDS_FOR_ALL_EVENTS && !events.containsKey(event)) {
        violations.add("TOO RARE: " + event.words());
      }
    }
    return new Result(years, events, violations);
  }
}
