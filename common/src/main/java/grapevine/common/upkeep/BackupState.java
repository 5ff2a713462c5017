package grapevine.common.upkeep;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.region.Phrase;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How one machine's backups are going. Machines tell each other, and keep it in a file. It is not
 * replicated, because each backup would then be a change that needs another. A time is 0 for never.
 *
 * @param destination what the rest is about
 * @param savedMillis the destination has everything from before this time
 * @param failure of this machine's last attempt
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupState(
    int machine,
    String destination,
    long savedMillis,
    @Nullable Phrase failure,
    Last last,
    Drill drill,
    Expiry expiry) {
  public static final Duration INTERVAL = Duration.ofMinutes(5);

  /**
   * The newest backup.
   *
   * @param bytes that were new, before compression
   * @param intervalSeconds until the next one, if something changes
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Last(long atMillis, long bytes, long intervalSeconds) {}

  /**
   * @param failure of the newest drill
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Drill(long atMillis, long passedMillis, @Nullable Phrase failure) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Expiry(long atMillis, @Nullable Phrase failure) {}

  public static BackupState first(int machine, String destination) {
    return new BackupState(
        machine,
        destination,
        0,
        null,
        new Last(0, 0, INTERVAL.toSeconds()),
        new Drill(0, 0, null),
        new Expiry(0, null));
  }

  /** Nothing is known yet about a destination that was just chosen. */
  public BackupState about(String chosen) {
    return chosen.equals(destination) ? this : first(machine, chosen);
  }

  public BackupState saved(long atMillis, Last newest) {
    return new BackupState(machine, destination, atMillis, null, newest, drill, expiry);
  }

  public BackupState failed(@Nullable Phrase reason) {
    return new BackupState(machine, destination, savedMillis, reason, last, drill, expiry);
  }

  public BackupState with(Drill newest) {
    return new BackupState(machine, destination, savedMillis, failure, last, newest, expiry);
  }

  public BackupState with(Expiry newest) {
    return new BackupState(machine, destination, savedMillis, failure, last, drill, newest);
  }

  /** Takes over what another machine has done since. */
  public BackupState merge(BackupState other) {
    return new BackupState(
        machine,
        destination,
        Math.max(savedMillis, other.savedMillis),
        failure,
        other.last.atMillis > last.atMillis ? other.last : last,
        other.drill.atMillis > drill.atMillis ? other.drill : drill,
        other.expiry.atMillis > expiry.atMillis ? other.expiry : expiry);
  }
}
