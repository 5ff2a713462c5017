package grapevine.ordering.offers;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.InvalidFieldException;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import java.time.DateTimeException;

/**
 * What an order must meet to get an offer's reward. A null field is no condition.
 *
 * @param minimumPence the least that the food must cost, before discounts
 * @param dishes the basket must hold one of these
 * @param firstDay a business day, like 2026-12-25
 * @param firstOrder true if only a customer's first order at the restaurant gets the reward
 * @param everyNthOrder 10 if an order gets the reward after nine completed ones
 * @param limit how often all customers together may use the offer
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OfferConditions(
    Long minimumPence,
    FulfilmentType service,
    DishSelection dishes,
    String firstDay,
    String lastDay,
    Boolean firstOrder,
    Integer everyNthOrder,
    Integer limit,
    Integer limitPerCustomer) {

  public static final OfferConditions NONE = of(null, null, null);

  public OfferConditions {
    if (minimumPence != null) {
      Bounds.pence("minimumPence", minimumPence);
    }
    firstDay = date("firstDay", firstDay);
    lastDay = date("lastDay", lastDay);
    if (firstDay != null && lastDay != null && lastDay.compareTo(firstDay) < 0) {
      throw new InvalidFieldException("lastDay", "lastDay cannot be before firstDay");
    }
    firstOrder = Boolean.TRUE.equals(firstOrder) ? true : null;
    requireWithin("everyNthOrder", everyNthOrder, 2, Bounds.NTH_ORDER);
    requireWithin("limit", limit, 1, Bounds.VOUCHER_USES);
    requireWithin(
        "limitPerCustomer", limitPerCustomer, 1, limit == null ? Bounds.VOUCHER_USES : limit);
    if (firstOrder != null && everyNthOrder != null) {
      throw new InvalidFieldException(
          "everyNthOrder", "an offer is either for the first order or for every nth order");
    }
  }

  /** The conditions that a voucher can have. */
  static OfferConditions of(Long minimumPence, Integer limit, Integer limitPerCustomer) {
    return new OfferConditions(
        minimumPence, null, null, null, null, null, null, limit, limitPerCustomer);
  }

  public boolean dependOnCustomer() {
    return limitPerCustomer != null || firstOrder != null || everyNthOrder != null;
  }

  private static String date(String field, String text) {
    try {
      return text == null ? null : Rfc3339.toDate(text).toString();
    } catch (DateTimeException e) {
      throw new InvalidFieldException(field, field + " must be a date such as 2026-12-25");
    }
  }

  private static void requireWithin(String field, Integer number, int min, int max) {
    if (number != null) {
      Bounds.number(field, number, min, max);
    }
  }
}
