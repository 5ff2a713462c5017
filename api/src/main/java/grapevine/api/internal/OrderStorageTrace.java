package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Says for --trace where an order is stored. An answer counts only the copies that its replica
 * manager knows of, so a later one can count fewer. This shows the most that any has counted.
 * Thread-safe.
 */
@NullMarked
final class OrderStorageTrace {
  private static final int ORDERS_MAX = 1_000;

  private record Storage(int disks, boolean isSettled) {
    Storage best(Storage other) {
      return new Storage(Math.max(disks, other.disks), isSettled || other.isSettled);
    }
  }

  /** By the order's id, the least recently seen first. */
  private final Map<String, Storage> seen = new LinkedHashMap<>();

  /** Empty if the answer is not an order. */
  synchronized Optional<String> lineOf(JsonNode answer) {
    Storage storage =
        new Storage(answer.path("durability").asInt(), answer.path("settled").asBoolean());
    if (storage.disks == 0) {
      return Optional.empty();
    }
    String id = answer.path("id").asText();
    if (!id.isEmpty()) {
      Storage before = seen.remove(id);
      storage = before == null ? storage : storage.best(before);
      seen.put(id, storage);
      if (seen.size() > ORDERS_MAX) {
        seen.remove(seen.keySet().iterator().next());
      }
    }
    return Optional.of(
        "  order on disk at %d replica manager%s, %s"
            .formatted(
                storage.disks,
                storage.disks == 1 ? "" : "s",
                storage.isSettled ? "settled everywhere" : "not yet settled"));
  }
}
