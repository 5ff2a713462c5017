package grapevine.serve.upgrade;

import grapevine.common.time.HostClock;
import grapevine.common.upkeep.RestartTurn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that Java or the package has changed, and ends the process when its {@link RestartTurn}
 * has come. systemd then starts it again, so this needs no rights. One thread looks; any may ask.
 */
public final class AutomaticRestart {
  /** The unit file names it. */
  public static final int EXIT_CODE = 75;

  private static final Duration RETRY_PAUSE = Duration.ofHours(1);
  private static final Duration JAVA_PAUSE = Duration.ofMinutes(2);
  private static final Logger LOG = LoggerFactory.getLogger(AutomaticRestart.class);

  /**
   * @param java the home of the Java that runs
   * @param javaStarts whether the next start would find a Java that works
   * @param isService false if nothing would start the process again
   * @param backup makes the marked backup, and returns what to say about it
   * @param exit ends the process with {@link #EXIT_CODE}
   */
  public record Host(
      int number,
      Path data,
      Path java,
      BooleanSupplier javaStarts,
      boolean isService,
      Callable<String> backup,
      Runnable exit) {}

  private record Change(String javaStamp, boolean isPackageNew) {}

  private final Host host;
  private final HostClock clock;
  private final ExecutorService executor;
  private final Supplier<RestartTurn.Business> business;
  private final UpgradeFile file;
  private final RestartTurn turn;
  private final Change none;
  private Change seen;
  private long seenNanos;
  private long retryNanos;
  private @Nullable Future<String> backup;
  private boolean hasEnded;
  private volatile boolean isAnnounced;
  private volatile boolean isOverdue;
  private volatile boolean isJavaMissing;
  private long triedJavaNanos;

  /**
   * @param executor for the backup, which takes minutes
   */
  public AutomaticRestart(
      Host host,
      HostClock clock,
      ExecutorService executor,
      Supplier<RestartTurn.Business> business) {
    this.host = host;
    this.clock = clock;
    this.executor = executor;
    this.business = business;
    file = new UpgradeFile(host.data);
    turn = new RestartTurn(host.number);
    none = new Change(javaStamp(), false);
    seen = none;
    retryNanos = clock.nanos();
    triedJavaNanos = retryNanos;
  }

  /**
   * @param hasRoom false if this machine's disk is so full that it might not start again
   * @param others as they have reported since the last look
   */
  public void look(boolean hasRoom, List<RestartTurn.Peer> others)
      throws IOException, InterruptedException {
    if (hasEnded) {
      return;
    }
    Duration waited = noteChange();
    isOverdue = waited.compareTo(RestartTurn.OVERDUE) >= 0;
    if (seen.equals(none)) {
      isJavaMissing = false;
    } else if (clock.nanos() - triedJavaNanos >= JAVA_PAUSE.toNanos()) {
      tryJava();
    }
    boolean isWanted =
        !seen.equals(none)
            && !isJavaMissing
            && host.isService
            && hasRoom
            && clock.nanos() - retryNanos >= 0
            && RestartTurn.isGoodMoment(waited, business.get());
    boolean isMyTurn = turn.look(isWanted, others);
    isAnnounced = turn.isAnnounced();
    if (!isAnnounced && backup != null && backup.isDone()) {
      backup = null; // It would be old by the next turn.
    }
    if (isMyTurn && (!seen.isPackageNew || isBackedUp()) && tryJava()) {
      restart();
    }
  }

  /** Whether the other machines must not restart. */
  public boolean isAnnounced() {
    return isAnnounced || UpgradeTrial.isOn();
  }

  public boolean isOverdue() {
    return isOverdue;
  }

  public boolean isJavaMissing() {
    return isJavaMissing;
  }

  public boolean isJavaUpdated() {
    return !javaStamp().equals(none.javaStamp);
  }

  /** Whether this is the previous release, which runs because the installed one did not start. */
  public boolean hasUpgradeFailed() {
    try {
      return !UpgradeTrial.isOn() && file.state() == UpgradeFile.State.FAILED;
    } catch (IOException e) {
      return false; // The next look logs it.
    }
  }

  private boolean tryJava() {
    triedJavaNanos = clock.nanos();
    isJavaMissing = !host.javaStarts.getAsBoolean();
    return !isJavaMissing;
  }

  /** Returns how long the change has waited. */
  private Duration noteChange() throws IOException {
    Change now = new Change(javaStamp(), file.state() == UpgradeFile.State.WAITING);
    if (!now.equals(seen) || now.equals(none)) {
      seen = now;
      seenNanos = clock.nanos();
    }
    return Duration.ofNanos(clock.nanos() - seenNanos);
  }

  /** Every update replaces this file, even one that keeps the version. */
  private String javaStamp() {
    try {
      BasicFileAttributes modules =
          Files.readAttributes(host.java.resolve("lib/modules"), BasicFileAttributes.class);
      return modules.fileKey() + " " + modules.lastModifiedTime();
    } catch (IOException e) {
      return "removed";
    }
  }

  private boolean isBackedUp() throws InterruptedException {
    if (backup == null) {
      backup = executor.submit(host.backup);
    }
    if (!backup.isDone()) {
      return false;
    }
    try {
      LOG.info(backup.get());
      return true;
    } catch (ExecutionException e) {
      LOG.warn("the upgrade waits for an hour, because its backup has failed: {}", e.getMessage());
      retryNanos = clock.nanos() + RETRY_PAUSE.toNanos();
      return false;
    }
  }

  private void restart() throws IOException {
    if (seen.isPackageNew) {
      file.write(UpgradeFile.State.TRY);
    }
    LOG.info("restarting, because {} was updated", seen.isPackageNew ? "Grapevine" : "Java");
    hasEnded = true;
    host.exit.run();
  }
}
