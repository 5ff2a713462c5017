package grapevine.frontend.api.orders;

import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.TestOrders;
import org.jspecify.annotations.NullMarked;

/** Refuses a request that would record real money on a test order; see {@link TestOrders}. */
@NullMarked
public final class TestOrderRefusal {
  private TestOrderRefusal() {}

  public static void requireReal(Order order) {
    if (order.test() != null) {
      throw Problem.of(ProblemCode.ILLEGAL_MOVE, TestOrders.NO_REAL_MONEY)
          .with("orderStatus", order.status())
          .refused();
    }
  }
}
