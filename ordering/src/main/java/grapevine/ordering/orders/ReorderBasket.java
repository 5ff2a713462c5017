package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The basket with which an earlier order can be repeated today.
 *
 * @param request the request for a quote, without a voucher and a tip
 * @param missing dishes and choices that the menu no longer has. The request does not contain them
 */
public record ReorderBasket(String orderId, QuoteRequest request, List<Missing> missing) {
  public ReorderBasket {
    missing = List.copyOf(missing);
  }

  /**
   * @param choice null when the dish itself is gone
   */
  public record Missing(
      String itemId, String name, @JsonInclude(JsonInclude.Include.NON_NULL) String choice) {}
}
