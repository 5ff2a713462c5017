package grapevine.simulator.upkeep;

import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Lineage;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stands for restic's repository, and knows the truth about each backup. */
public final class ModelRepository {
  public static final ZoneId ZONE = ZoneId.of("Europe/Amsterdam");

  /** Lets a test do the same with the real restic. */
  public interface Mirror {
    default void added(Backup backup) {}

    default void deleted(List<Backup> backups, List<Backup> rest) {}
  }

  /** What only the simulator knows about a backup. Times are real ones. */
  static final class Truth {
    final SimulatedShop shop;
    final int machine;
    final long claim;
    final ShopContent content;
    final Lineage lineage;

    /** What each machine's disk held at that moment. */
    final List<ShopContent> disks;

    final long madeSeconds;
    long followedSeconds = Long.MAX_VALUE;
    boolean hasSeenRestore;

    private Truth(SimulatedServer from, long madeSeconds) {
      this.shop = from.shop;
      this.machine = from.number;
      this.claim = from.claimedGeneration;
      this.content = from.content;
      this.disks = shop.servers.stream().map(server -> server.content).toList();
      this.lineage = shop.lineage(content);
      this.madeSeconds = madeSeconds;
    }
  }

  private final Mirror mirror;
  private final List<Backup> backups = new ArrayList<>();
  private final Map<String, Truth> truths = new LinkedHashMap<>();
  private @Nullable Truth last;
  private long changes;

  ModelRepository(Mirror mirror) {
    this.mirror = mirror;
  }

  List<Backup> list() {
    return Collections.unmodifiableList(backups);
  }

  /** Rises whenever the list changes. */
  long changes() {
    return changes;
  }

  Truth truthOf(Backup backup) {
    return Objects.requireNonNull(truths.get(backup.id()));
  }

  boolean hasWrongDate(Backup backup) {
    return backup.time().toEpochSecond() != truthOf(backup).madeSeconds;
  }

  /**
   * @param label null from the old release
   */
  void add(SimulatedServer from, long realSeconds, Backup.@Nullable Label label, boolean isMarked) {
    // No two backups begin in the same nanosecond.
    Instant date = Instant.ofEpochMilli(from.now(realSeconds).millis()).plusNanos(changes);
    Backup backup = new Backup("b" + ++changes, date.atZone(ZONE), label, isMarked);
    Truth truth = new Truth(from, realSeconds);
    if (last != null) {
      last.followedSeconds = realSeconds;
    }
    last = truth;
    backups.add(backup);
    truths.put(backup.id(), truth);
    if (from.shop.pendingClaim > 0 && from.claimedGeneration == from.shop.pendingClaim) {
      from.shop.pendingClaim = 0;
      from.shop.saved.clear();
    }
    from.shop.saved.removeIf(from.content::covers);
    from.shop.saved.add(from.content);
    mirror.added(backup);
  }

  void delete(List<Backup> expired) {
    if (!expired.isEmpty()) {
      changes++;
      expired.forEach(backup -> truths.remove(backup.id()));
      backups.removeIf(backup -> !truths.containsKey(backup.id()));
      mirror.deleted(expired, list());
    }
  }
}
