package grapevine.ordering.office;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes a privileged action for the audit log. Erasures do not change the audit log, so an
 * audit entry must never contain a name, an address or free text.
 *
 * @param accountId whom it was done to; null if it is not about an account, and so the other ids
 * @param details amounts, ids and settings, under the names that the API shows
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AuditedAction(
    Kind kind,
    String accountId,
    String restaurantId,
    String orderId,
    SortedMap<String, JsonNode> details) {
  /** The kinds of privileged actions. The names are stored on disk, so they must never change. */
  public enum Kind {
    COURIER_APPROVED,
    APPROVAL_WITHDRAWN,
    REFUND,
    REFUND_REPAID,
    PAYMENT_SETTLED(FeatureLevel.SURPRISES),
    DAY_CASHED_UP,
    ORDER_CANCELLED,
    ORDER_SHORTENED,
    RESET_LINK,
    INVITATION,
    INVITATION_WITHDRAWN,
    ACCOUNT_CREATED,
    ACCOUNT_DELETED,
    RESTAURANT_GIVEN,
    OWNER_REMOVED,
    SETTINGS,
    EXPORT,
    ERASURE,
    KIT_DOWNLOADED,
    KIT_REVOKED,
    DATE_CONFIRMED(FeatureLevel.TRUSTED_DATE),
    PAYMENTS_CORRECTED,
    SALE_VOIDED,
    CUSTOMERS_DOWNLOADED,
    TABLET_PAIRED,
    TABLET_REMOVED,
    CUSTOMER_BLOCKED,
    BLOCK_LIFTED,
    SECOND_FACTOR_ENROLLED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    SECOND_FACTOR_REPLACED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    SECOND_FACTOR_REMOVED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    SECOND_FACTOR_RESET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    RECOVERY_CODES_REPLACED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    SECOND_FACTOR_RULE_SET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    /** A marketplace's terms. Without a restaurant, the default ones. */
    TERMS_SET,
    COURIER_PAY_DEDUCTED(FeatureLevel.COURIER_PAY),
    /** The cluster does this by itself. */
    RETENTION,
    STAFF_JOB_SET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    STAFF_REMOVED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    PASSWORD_CHANGED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    PASSWORD_RESET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    LOGGED_OUT_EVERYWHERE(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    PIN_SET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    WEBHOOK_ADDED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    WEBHOOK_REMOVED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    ACCESS_KEPT(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    STRIPE_ACCOUNT_SET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT),
    WEBHOOK_TURNED_ON(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT_IF_SENSITIVE),
    DELIVERIES_OPENED(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT_IF_SENSITIVE),
    REPLY_ADDRESS_SET(FeatureLevel.DECLARED_AUDIT, Writer.CONTRACT_IF_SENSITIVE);

    private enum Writer {
      OPERATION,
      CONTRACT,
      CONTRACT_IF_SENSITIVE
    }

    private final int level;
    private final Writer writer;

    Kind() {
      this(FeatureLevel.FLOOR);
    }

    Kind(int level) {
      this(level, Writer.OPERATION);
    }

    Kind(int level, Writer writer) {
      this.level = level;
      this.writer = writer;
    }

    /**
     * Whether naming the kind in a route's {@code x-audit} is enough to have it written. The other
     * kinds belong to certain operations, which write them whoever sends them.
     */
    public boolean isWrittenByContract() {
      return writer != Writer.OPERATION;
    }

    /**
     * Whether only the requests that need a recent password get the entry. So the route's other
     * requests need no majority for it.
     */
    public boolean isOnlyForSensitiveRequests() {
      return writer == Writer.CONTRACT_IF_SENSITIVE;
    }

    /** The first feature level at which all processes know the kind. */
    public int level() {
      return level;
    }

    String audience() {
      return "record/" + name();
    }
  }

  public AuditedAction {
    details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
  }

  public static AuditedAction of(Kind kind, String accountId, String restaurantId, String orderId) {
    return new AuditedAction(kind, accountId, restaurantId, orderId, new TreeMap<>());
  }

  /** A value that is null is left out. */
  public AuditedAction with(String detail, Object value) {
    SortedMap<String, JsonNode> more = new TreeMap<>(details);
    if (value != null) {
      more.put(detail, Json.mapper().valueToTree(value));
    }
    return new AuditedAction(kind, accountId, restaurantId, orderId, more);
  }
}
