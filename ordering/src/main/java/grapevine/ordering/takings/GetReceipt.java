package grapevine.ordering.takings;

import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Viewer;

/** An order's receipt, for its customer, its restaurant and operators. Needs feature level 6. */
public record GetReceipt(String orderId, Viewer viewer) implements Query<GetReceipt.FoundReceipt> {
  public GetReceipt {
    Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    Bounds.present("viewer", viewer);
  }

  public record FoundReceipt(Receipt receipt) implements Answer {}
}
