package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.protocol.CallId;
import java.util.Optional;

/**
 * How the keys of facts are made, and the fact that every decision leaves. Each feature has its own
 * facts. All are on disks, so they must never change.
 */
public final class ForcedFacts {

  private ForcedFacts() {}

  /**
   * How a call id was decided.
   *
   * @param audience as in {@link ForcedRules.Outcome}; null is not written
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
    String prefix = key(kind, "");
    return key.startsWith(prefix) ? Optional.of(key.substring(prefix.length())) : Optional.empty();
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
}
