package grapevine.ordering.webhooks;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListFact;
import grapevine.protocol.CallId;
import java.util.List;

/**
 * A stored fact: a URL that receives order events. A webhook's signing secret is derived from its
 * id, and is not stored.
 *
 * @param restaurantId null if it is for all restaurants
 * @param owner who owned the restaurant when it was registered; null if nobody did
 * @param url null once it is removed
 * @param types those that it wants; empty for all
 * @param clusterId of the cluster key from which its secret comes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Webhook(
    String id,
    String restaurantId,
    String owner,
    String url,
    List<EventType> types,
    String clusterId,
    State state,
    long createdAtMillis)
    implements WorkListFact, ImmutableFact {
  /** The key of those that are switched on. */
  static final long SWITCHED_ON = IndexKeys.of("webhooks-on");

  /** Of one restaurant, and likewise of those for all restaurants. */
  public static final int COUNT_MAX = 10;

  public static final int URL_CHARS_MAX = 500;

  /**
   * Whether a webhook is enabled. A change of owner or cluster key is not stored here; readers
   * detect it.
   */
  public enum State {
    ON("The webhook is on."),
    OFF("The webhook is off. Switch it on first."),
    OWNER_CHANGED(
        "The restaurant's owner has changed. Remove this webhook, and register a new one."),
    KEY_REPLACED("The cluster key was replaced. Remove this webhook, and register a new one."),
    REMOVED("The webhook was removed.");

    private final String words;

    State(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }

  public Webhook {
    types = List.copyOf(types);
  }

  public static String idOf(Hash128 callId) {
    return "wh_" + callId.base32();
  }

  @Override
  public List<WorkListEntry> listings(CallId row) {
    return state == State.ON
        ? List.of(new WorkListEntry(SWITCHED_ON, new ListCursor(createdAtMillis, row), 0, null))
        : List.of();
  }

  public AccessEntry accessEntry() {
    return new AccessEntry(AccessKind.WEBHOOK, id, restaurantId);
  }

  public boolean canBeSwitched() {
    return state == State.ON || state == State.OFF;
  }

  boolean wants(EventType type) {
    return state == State.ON && type.isForWebhooks() && (types.isEmpty() || types.contains(type));
  }

  Webhook in(State next) {
    String kept = next == State.REMOVED ? null : url;
    return new Webhook(id, restaurantId, owner, kept, types, clusterId, next, createdAtMillis);
  }
}
