package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.protocol.CallId;
import java.util.Optional;

/**
 * Builds the keys of facts (the key-value pairs that forced updates write), and defines the facts
 * that belong to no single feature. The keys and facts are stored on disk, so they must never
 * change.
 */
public final class ForcedStorageSchema {

  /** The kind of an account's fact. The index lists all of these under one subject. */
  public static final String ACCOUNT = "account";

  /** The kind of the fact of a claimed delivery. The index lists these by courier. */
  public static final String CLAIM = "claim";

  private ForcedStorageSchema() {}

  /**
   * The stored result of the forced update with a given call id.
   *
   * @param audience as in {@code ForcedRules.Outcome}; null is not written
   * @param placedAtMillis of a refused order, so that retention finds it; null is not written
   */
  public record DecisionFact(
      long requestHash,
      ForcedResult result,
      @JsonInclude(JsonInclude.Include.NON_NULL) String audience,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long placedAtMillis) {}

  /** The first part of a key. */
  public static String kindOf(String key) {
    int slash = key.indexOf('/');
    return slash < 0 ? key : key.substring(0, slash);
  }

  public static Optional<String> orderOf(String kind, String key) {
    return key.startsWith(kind) && key.startsWith("/", kind.length())
        ? Optional.of(key.substring(kind.length() + 1))
        : Optional.empty();
  }

  public static String decisionKey(CallId callId) {
    return key("decision", callId.toString());
  }

  // The parts are escaped, so different lists of parts have different keys.
  public static String key(String kind, String... parts) {
    StringBuilder key = new StringBuilder(kind);
    for (String part : parts) {
      key.append('/').append(part.replace("%", "%25").replace("/", "%2F"));
    }
    return key.toString();
  }

  /** The feature level that the cluster has agreed on (R26). */
  public record LevelFact(int level) implements ImmutableFact {
    public static final LevelFact NONE = new LevelFact(FeatureLevel.NONE);
  }

  public static String levelKey() {
    return "level";
  }
}
