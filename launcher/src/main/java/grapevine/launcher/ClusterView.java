package grapevine.launcher;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The replica managers as one front end sees them, from its answer to {@code GET /v1/cluster}. */
final class ClusterView {
  private final Map<String, String> replicas = new TreeMap<>();
  private final int level;

  ClusterView(String json) {
    String compact = json.replaceAll("\\s", "");
    level = field("level", compact).map(Integer::parseInt).orElse(0);
    int list = compact.lastIndexOf("\"replicaManagers\":");
    String[] entries =
        list < 0 ? new String[0] : compact.substring(list).split("\\{\"name\":\"", -1);
    for (int i = 1; i < entries.length; i++) {
      replicas.putIfAbsent(entries[i].split("\"", 2)[0], entries[i]);
    }
  }

  /** Has no replica managers if the front end does not answer. */
  static ClusterView at(String frontEnd) {
    return new ClusterView(LocalHttp.get(frontEnd + "/v1/cluster").orElse(""));
  }

  /** With the details that a real shop shows only to operators. */
  static ClusterView at(String frontEnd, String credential) {
    return new ClusterView(
        LocalHttp.get(
                frontEnd + "/v1/cluster",
                LocalHttp.PATIENT_MILLIS,
                Map.of("Grapevine-Credential", credential))
            .orElse(""));
  }

  /** Whether it is offline, and this view does not say when it was last heard. */
  boolean hidesWhyOffline(String name) {
    return status(name).equals("OFFLINE") && !replicas.get(name).contains("lastHeardMillis");
  }

  Set<String> names() {
    return replicas.keySet();
  }

  /** The cluster's feature level, which comes before those of its processes; 0 if none is named. */
  int level() {
    return level;
  }

  String status(String name) {
    return field("status", replicas.getOrDefault(name, "")).orElse("UNKNOWN");
  }

  /** Whether the front end sends it calls. */
  boolean isUsed(String name) {
    return status(name).matches("ACTIVE|OVERLOADED");
  }

  /** A replica manager whose disk is full has this status too. */
  boolean isAnyOverloaded() {
    return names().stream().map(this::status).anyMatch("OVERLOADED"::equals);
  }

  /** Whether it gets no calls although it was heard within the last second. */
  boolean isDrained(String name) {
    return status(name).equals("OFFLINE")
        && field("lastHeardMillis", replicas.get(name)).orElse("").matches("[0-9]{1,3}");
  }

  /** The first word or number with this name in compact JSON. */
  static Optional<String> field(String name, String json) {
    Matcher field = Pattern.compile("\"" + name + "\":(?!null)\"?([\\w.-]+)").matcher(json);
    return field.find() ? Optional.of(field.group(1)) : Optional.empty();
  }
}
