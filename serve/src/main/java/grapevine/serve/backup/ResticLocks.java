package grapevine.serve.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether {@code restic unlock} is safe. That command trusts host names, so on machines
 * with the same name it removes the locks of running backups. It also sends SIGHUP to the lock's
 * process id, which may be the shop's after a reboot.
 *
 * @param file has the ids of the last processes that this machine has started
 */
record ResticLocks(Path file) {
  private static final int PROCESSES_MAX = 50;

  /** A running restic renews its lock more often, and restic itself calls older ones stale. */
  private static final int STALE_MINUTES = 30;

  private static final Pattern LOCK =
      Pattern.compile("(?s)by PID (\\d{1,9}) on .*?\\((\\d+h)?(?:(\\d{1,2})m(?!s))?[^()]* ago\\)");
  private static final Logger LOG = LoggerFactory.getLogger(ResticLocks.class);

  void noteStart(long pid) {
    try {
      Files.write(
          file,
          Stream.concat(Stream.of(Long.toString(pid)), started().stream())
              .limit(PROCESSES_MAX)
              .toList());
    } catch (IOException e) {
      LOG.debug("cannot note restic's process id, so its lock would last half an hour", e);
    }
  }

  /**
   * @param errors what restic has said about the lock
   */
  boolean isStale(String errors) throws IOException {
    Matcher lock = LOCK.matcher(errors);
    if (!lock.find()) {
      return false;
    }
    boolean isOld =
        lock.group(2) != null
            || (lock.group(3) != null && Integer.parseInt(lock.group(3)) >= STALE_MINUTES);
    // Unlike ProcessHandle, this finds threads too, which a signal also reaches.
    boolean isGone = Files.notExists(Path.of("/proc", lock.group(1)));
    return isOld || (isGone && started().contains(lock.group(1)));
  }

  private List<String> started() throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
