package grapevine.ordering.webhooks;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import java.util.List;

/**
 * A fact: an address that is told what happens to orders. Its secret is derived from its id, and
 * stored nowhere.
 *
 * @param restaurantId null if it is for all restaurants
 * @param owner who owned the restaurant when it was registered; null if nobody did
 * @param url null once it is removed
 * @param types those that it wants; empty for all
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Webhook(
    String id,
    String restaurantId,
    String owner,
    String url,
    List<EventType> types,
    State state,
    long createdAtMillis) {
  /** Of one restaurant, and likewise of those for all restaurants. */
  public static final int COUNT_MAX = 5;

  public static final int URL_CHARS_MAX = 500;

  public enum State {
    ON,
    /** Its receiver has answered 410. */
    OFF,
    /** Its restaurant has another owner, or none any more. This is not stored, but found out. */
    OWNER_CHANGED,
    REMOVED
  }

  public Webhook {
    types = List.copyOf(types);
  }

  public static String idOf(Hash128 callId) {
    return "wh_" + callId.base32();
  }

  boolean wants(EventType type) {
    return state == State.ON && (types.isEmpty() || types.contains(type));
  }

  Webhook in(State next) {
    String kept = next == State.REMOVED ? null : url;
    return new Webhook(id, restaurantId, owner, kept, types, next, createdAtMillis);
  }
}
