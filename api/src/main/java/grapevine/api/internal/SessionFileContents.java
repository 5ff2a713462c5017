package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of a session file: at most one session for each cluster. The most recently used
 * session comes first, and is tried at front ends that the file does not know yet.
 */
record SessionFileContents(List<ClusterSession> all) {
  static final SessionFileContents NONE = new SessionFileContents(List.of());
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int CLUSTERS_MAX = 16;

  /**
   * The saved session for one cluster.
   *
   * @param frontEnds the front ends that have accepted the session; empty in an old file
   */
  record ClusterSession(Session session, Set<String> frontEnds) {
    private boolean isAtAny(Set<String> asked) {
      return frontEnds.stream().anyMatch(asked::contains);
    }
  }

  /** The session for these front ends. */
  Optional<ClusterSession> at(Set<String> frontEnds) {
    return all.stream().filter(kept -> kept.isAtAny(frontEnds)).findFirst();
  }

  /** Puts a session first, in place of the one that it was made from. */
  SessionFileContents with(ClusterSession newest, Optional<ClusterSession> replaced) {
    List<ClusterSession> next = new ArrayList<>(all);
    replaced.ifPresent(next::remove);
    next.add(0, newest);
    return new SessionFileContents(
        List.copyOf(next.subList(0, Math.min(CLUSTERS_MAX, next.size()))));
  }

  static SessionFileContents of(JsonNode file) {
    List<ClusterSession> kept = new ArrayList<>(List.of(kept(file)));
    file.path("others").forEach(other -> kept.add(kept(other)));
    return new SessionFileContents(List.copyOf(kept));
  }

  private static ClusterSession kept(JsonNode json) {
    Set<String> frontEnds = new LinkedHashSet<>();
    json.path("frontEnds").forEach(url -> frontEnds.add(url.asText()));
    return new ClusterSession(
        new Session(
            headerSafe(json, "guest"),
            headerSafe(json, "causalToken"),
            headerSafe(json, "login"),
            headerSafe(json, "device")),
        frontEnds);
  }

  /** The value if it can be sent in a header, else null. Front ends only give printable ASCII. */
  private static String headerSafe(JsonNode json, String field) {
    String value = json.path(field).asText("");
    boolean safe = !value.isEmpty() && value.chars().allMatch(c -> c >= ' ' && c < 0x7f);
    return safe ? value : null;
  }

  ObjectNode json() {
    ObjectNode file = MAPPER.createObjectNode().put("version", 1);
    write(all.get(0), file);
    all.subList(1, all.size()).forEach(other -> write(other, file.withArray("others").addObject()));
    return file;
  }

  private static void write(ClusterSession kept, ObjectNode json) {
    Session session = kept.session;
    json.put("guest", session.guest()).put("causalToken", session.causalToken());
    json.put("login", session.login()).put("device", session.device());
    kept.frontEnds.forEach(json.putArray("frontEnds")::add);
  }
}
