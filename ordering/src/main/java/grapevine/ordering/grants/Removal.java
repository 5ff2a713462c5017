package grapevine.ordering.grants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedStorageSchema;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Access that was taken away, and that a restore must not bring back. It holds only ids, so it may
 * be kept longer than any backup. A later removal with the same {@link #key} replaces it.
 *
 * @param id what was removed; its {@link Kind} says which id that is
 * @param restaurantId null unless the kind names it
 * @param remains what its {@link Kind} says can remain; null if nothing does
 * @param passwordTurn the account's password turn after a removal of its password or sessions
 * @param turn its number in the {@link AccessHistory}, which is unrelated to the password turn
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Removal(
    Kind kind,
    String id,
    @Nullable String restaurantId,
    @Nullable String remains,
    @Nullable Integer passwordTurn,
    long turn) {
  /** The audience under which the index lists all removals. */
  public static final String ALL = "removals";

  public enum Kind {
    /** A tablet of a restaurant. */
    TABLET,
    WEBHOOK,
    /** An account's earlier PIN. */
    PIN,
    /** An account's role at a restaurant. A role that allows less can remain. */
    ROLE,
    /** An account's earlier password. The session that changed it can remain. */
    PASSWORD,
    /** An account's sessions. The one that ended the others remains. */
    SESSIONS,
    ACCOUNT,
    /** A restaurant's earlier owner. The id is the restaurant's, and its new owner can remain. */
    OWNER,
    /** A courier's approval for public deliveries. */
    COURIER_APPROVAL,
    /** The earlier cluster key. The id is always {@code cluster}. */
    CLUSTER_KEY,
    /** A restaurant's block of customers. The block remains, as JSON, until it is lifted. */
    CUSTOMER_BLOCK,
    /** An account's earlier confirmed email address. The id is the account's. */
    EMAIL_ADDRESS,
    /** The earlier mail server, which could read reset links. The id is always {@code cluster}. */
    MAIL_SERVER,
    /** An account's way to log in before its second factor changed. A new factor can remain. */
    SECOND_FACTOR,
    /** A restaurant's earlier choice whether managers need a second factor. The new one remains. */
    SECOND_FACTOR_RULE,
    /**
     * Whether an account's address gets reset links. The reason that stops them remains, until it
     * is kept.
     */
    ADDRESS_QUESTION,
    /** The earlier Stripe key. The id is always {@code cluster}, as for the next four. */
    STRIPE_KEY,
    /** The earlier public address, to which the links in emails lead. */
    PUBLIC_URL,
    PING_URL,
    /** The earlier tile server or geocoder, which learn where customers live. */
    MAP_SERVICES,
    /** The setting that offered deliveries to couriers who are not on the staff. */
    OPEN_DELIVERIES,
    /**
     * A restaurant's earlier Stripe account. The id is the restaurant's. The new one can remain.
     */
    STRIPE_ACCOUNT;

    /** The feature level from which a shop lists removals of this kind. */
    public int level() {
      return switch (this) {
        case EMAIL_ADDRESS, MAIL_SERVER -> FeatureLevel.LISTED_MAIL_REMOVALS;
        case SECOND_FACTOR, SECOND_FACTOR_RULE -> FeatureLevel.SECOND_FACTOR;
        case ADDRESS_QUESTION -> FeatureLevel.ADDRESS_QUESTIONS;
        case STRIPE_KEY, PUBLIC_URL, PING_URL, MAP_SERVICES, OPEN_DELIVERIES, STRIPE_ACCOUNT ->
            FeatureLevel.LISTED_SETTING_REMOVALS;
        default -> FeatureLevel.FLOOR;
      };
    }
  }

  /** The stored fact of a removal. */
  public record Stored(Removal removal, String audience) {}

  public Removal {
    Bounds.present("kind", kind);
    Bounds.required("id", id, Bounds.ID_CHARS);
  }

  /** A removal that has no turn yet. {@link AccessRecorder#recordRemoval} gives it one. */
  public static Removal of(
      Kind kind, String id, @Nullable String restaurantId, @Nullable String remains) {
    return new Removal(kind, id, restaurantId, remains, null, 0);
  }

  public static Removal of(Kind kind, String id) {
    return of(kind, id, null, null);
  }

  /** For a kind of which the whole cluster has only one. */
  public static Removal ofCluster(Kind kind) {
    return of(kind, "cluster");
  }

  public Removal withPasswordTurn(int next) {
    return new Removal(kind, id, restaurantId, remains, next, turn);
  }

  Removal inTurn(long next) {
    return new Removal(kind, id, restaurantId, remains, passwordTurn, next);
  }

  public String key() {
    return ForcedStorageSchema.key(
        "removal", kind.name(), id, Objects.requireNonNullElse(restaurantId, ""));
  }
}
