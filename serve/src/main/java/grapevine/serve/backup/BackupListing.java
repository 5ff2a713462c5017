package grapevine.serve.backup;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a repository holds, as its snapshots' tags say. Later releases must be able to read these
 * tags.
 *
 * @param backups with their times in the shop's zone, if any backup names it
 * @param notices snapshots without data, which say that the kit of this repository is revoked
 * @param keyRevision the newest revision of the cluster key with which a backup was made
 * @param isComplete false if restic has left out a snapshot that it cannot read
 */
public record BackupListing(
    List<Backup> backups, List<Backup> notices, int keyRevision, boolean isComplete) {
  static final String REVOKED = "revoked";

  private record Snapshot(JsonNode json, Map<String, String> tags) {
    static Snapshot of(JsonNode json) {
      Map<String, String> tags = new TreeMap<>();
      for (JsonNode tag : json.path("tags")) {
        String[] parts = tag.asText().split("=", 2);
        tags.put(parts[0], parts.length == 2 ? parts[1] : "");
      }
      return new Snapshot(json, tags);
    }

    /** -1 if it is missing, or if somebody else has written the tag. */
    long number(String name) {
      String value = tags.getOrDefault(name, "");
      return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
    }

    Backup backup(Optional<ZoneId> zone) {
      OffsetDateTime time = OffsetDateTime.parse(json.path("time").asText());
      return new Backup(
          json.path("id").asText(),
          time.atZoneSameInstant(zone.orElse(time.getOffset())),
          label(),
          tags.containsKey(MarkedBackup.TAG));
    }

    Backup.@Nullable Label label() {
      String founder = tags.get("founder");
      return founder == null || number("generation") < 0 || number("run") < 0
          ? null
          : new Backup.Label(
              new Generation(number("generation"), founder),
              number("updates"),
              number("run"),
              author());
    }

    Backup.@Nullable Author author() {
      String member = tags.get("member");
      List<String> orders =
          Stream.of(tags.getOrDefault("orders", "").split("\\+"))
              .filter(id -> !id.isEmpty())
              .toList();
      return member == null ? null : new Backup.Author(member, number("claim"), orders);
    }

    Optional<ZoneId> zone() {
      try {
        return Optional.ofNullable(tags.get("zone")).map(ZoneId::of);
      } catch (DateTimeException e) {
        return Optional.empty(); // An older Java does not know every zone.
      }
    }
  }

  static List<String> tagsOf(Backup.Label label, ZoneId zone, int keyRevision) {
    List<String> tags =
        new ArrayList<>(
            List.of(
                "generation=" + label.generation().number(),
                "founder=" + label.generation().founder(),
                "updates=" + label.updates(),
                "run=" + label.runSeconds(),
                "zone=" + zone.getId(),
                "key=" + keyRevision));
    Backup.Author author = label.author();
    if (author != null) {
      tags.add("member=" + author.member());
      tags.add("claim=" + author.claim());
      tags.add("orders=" + String.join("+", author.newestChanges()));
    }
    return tags;
  }

  /**
   * @param json the output of {@code restic snapshots}
   */
  static BackupListing of(JsonNode json, boolean isComplete) {
    List<Snapshot> all = json.valueStream().map(Snapshot::of).toList();
    Optional<ZoneId> zone =
        all.stream()
            .max(Comparator.comparingLong(each -> each.number("run")))
            .flatMap(Snapshot::zone);
    List<Backup> backups = new ArrayList<>();
    List<Backup> notices = new ArrayList<>();
    all.forEach(
        each -> (each.tags.containsKey(REVOKED) ? notices : backups).add(each.backup(zone)));
    backups.sort(Backup.LATEST_DATE_FIRST);
    long keyRevision = all.stream().mapToLong(each -> each.number("key")).reduce(1, Math::max);
    return new BackupListing(
        List.copyOf(backups), List.copyOf(notices), (int) keyRevision, isComplete);
  }

  /** A notice names the current generation too, for replaced servers that have the old key. */
  List<Backup> all() {
    return Stream.concat(backups.stream(), notices.stream()).toList();
  }
}
