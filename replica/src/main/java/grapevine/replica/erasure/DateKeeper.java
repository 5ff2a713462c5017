package grapevine.replica.erasure;

import grapevine.common.Json;
import grapevine.common.machine.DateStatus;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.DateGuard;
import grapevine.common.upkeep.Now;
import grapevine.common.upkeep.TrustedDate;
import grapevine.database.DurableFiles;
import grapevine.database.StateFile;
import grapevine.ordering.Rfc3339;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this replica manager's {@link DateGuard}, and keeps its date in a file. Every job that
 * deletes by the date asks here. Thread-safe.
 */
@NullMarked
public final class DateKeeper {
  static final String FILE = "trusted-date.json";

  /** A restart counts the running time since the last save as a small jump. */
  private static final Duration SAVE_INTERVAL = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(DateKeeper.class);

  private final Path file;
  private final Supplier<List<Long>> latestOrderDates;
  private final HostClock clock;
  private @Nullable DateGuard guard;
  private long savedMillis;
  private boolean wasDoubted;

  /**
   * @param latestOrderDates is asked only if there is no usable file
   */
  public DateKeeper(Path data, Supplier<List<Long>> latestOrderDates, HostClock clock) {
    this.file = data.resolve(FILE);
    this.latestOrderDates = latestOrderDates;
    this.clock = clock;
  }

  public synchronized TrustedDate read() {
    TrustedDate date = guard().read(now());
    if (Math.abs(date.millis() - savedMillis) >= SAVE_INTERVAL.toMillis()) {
      try {
        save();
      } catch (IOException e) {
        LOG.warn("cannot write {}, will retry in an hour: {}", file, e.toString());
      }
    }
    if (date.isDoubted() && !wasDoubted) {
      LOG.warn(
          "the clock shows {} instead of {}, so nothing is deleted by date. Set the clock, or confirm the date in the office",
          Rfc3339.ofMillis(date.clockMillis()),
          Rfc3339.ofMillis(date.millis()));
    } else if (wasDoubted && !date.isDoubted()) {
      LOG.info("the date is trusted again");
    }
    wasDoubted = date.isDoubted();
    return date;
  }

  public DateStatus status() {
    TrustedDate date = read();
    return new DateStatus(
        !date.isDoubted(), Rfc3339.ofMillis(date.clockMillis()), Rfc3339.ofMillis(date.millis()));
  }

  /** Has no effect unless the clock shows this day. */
  public synchronized void confirm(LocalDate today) throws IOException {
    if (guard().confirm(today, now())) {
      save();
      LOG.info("an operator has confirmed that today is {}", today);
    }
  }

  private DateGuard guard() {
    if (guard == null) {
      guard = new DateGuard(load(), clock.nanos());
    }
    return guard;
  }

  private DateGuard.Saved load() {
    return new StateFile<>(file, DateGuard.Saved.class)
        .read()
        .orElseGet(() -> DateGuard.fromOrders(latestOrderDates.get(), clock.millis()));
  }

  private void save() throws IOException {
    DateGuard.Saved saved = guard().saved();
    savedMillis = saved.trustedMillis();
    DurableFiles.write(file, Json.bytes(saved));
  }

  private Now now() {
    return new Now(clock.millis(), clock.nanos());
  }
}
