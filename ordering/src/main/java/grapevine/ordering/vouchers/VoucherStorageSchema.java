package grapevine.ordering.vouchers;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.ForcedStorageSchema;

/**
 * The stored facts about vouchers, and their keys. These facts and keys are stored on disk, so they
 * must never change.
 */
public final class VoucherStorageSchema {

  private VoucherStorageSchema() {}

  /**
   * A voucher that was issued, and how often it was used.
   *
   * @param each how often one customer may use it; null, and then not written, for no limit
   * @param restaurantId the only restaurant that takes it; null, and then not written, for all
   * @param ended true if no new order may have it; else null, and not written
   */
  public record VoucherFact(
      long discountPence,
      int limit,
      int used,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer each,
      @JsonInclude(JsonInclude.Include.NON_NULL) String restaurantId,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean ended) {
    public int left() {
      return limit - used;
    }

    /** The discount is never more than the price of the food. */
    public long discountOn(long subtotalPence) {
      return Math.min(discountPence, subtotalPence);
    }

    VoucherFact plus(int uses) {
      return new VoucherFact(discountPence, limit, used + uses, each, restaurantId, ended);
    }

    VoucherFact afterEnd() {
      return new VoucherFact(discountPence, limit, used, each, restaurantId, true);
    }

    public boolean isFor(String restaurant) {
      return restaurantId == null || restaurantId.equals(restaurant);
    }
  }

  /** How often a voucher was used, by all or by one customer. */
  public record UsesFact(int uses) {}

  /**
   * @param code as {@link VoucherCodeNormalizer} spells it
   */
  public static String voucherKey(String code) {
    return ForcedStorageSchema.key("voucher", code);
  }

  /**
   * @param code as {@link VoucherCodeNormalizer} spells it, or an offer's id
   */
  public static String usesKey(String code) {
    return ForcedStorageSchema.key("uses", code);
  }

  /**
   * The uses that a telephone number had when this customer was refused the offer because of it.
   */
  public static String refusedNumberKey(String offerId, String customerId) {
    return ForcedStorageSchema.key("refused-number", offerId, customerId);
  }

  public static String usesKey(String code, String customerId) {
    return ForcedStorageSchema.key("uses", code, customerId);
  }
}
