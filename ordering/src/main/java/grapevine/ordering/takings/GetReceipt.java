package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;

/**
 * An order's receipt, for its customer, its restaurant and operators.
 *
 * @param language of the notes; null, and then not written, for English
 * @param number null, and then not written, for the newest receipt
 */
public record GetReceipt(
    String orderId,
    Viewer viewer,
    @JsonInclude(JsonInclude.Include.NON_NULL) String language,
    @JsonInclude(JsonInclude.Include.NON_NULL) String number)
    implements Query<GetReceipt.FoundReceipt> {
  public GetReceipt {
    Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    Bounds.present("viewer", viewer);
    Bounds.optional("number", number, Bounds.ID_CHARS);
  }

  public record FoundReceipt(Receipt receipt) implements Answer {}
}
