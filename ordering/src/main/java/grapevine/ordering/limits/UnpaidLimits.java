package grapevine.ordering.limits;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A restaurant's limits on the orders that customers have not paid for. Null means no limit.
 *
 * @param perCustomer open orders of one guest or account
 * @param perNumber open orders of new customers who give one telephone number
 * @param perAddress open orders of new customers behind one public internet address
 * @param doorTotalPence the largest total of an order that is paid at the door
 */
@NullMarked
public record UnpaidLimits(
    @Nullable Integer perCustomer,
    @Nullable Integer perNumber,
    @Nullable Integer perAddress,
    @Nullable Long doorTotalPence) {
  public static final UnpaidLimits NONE = new UnpaidLimits(null, null, null, null);

  /** A check reads as many entries as a limit allows, so this bounds its cost. */
  public static final int ORDERS_MAX = 500;

  /** Somebody who orders for each member of a team, or ahead for two working weeks. */
  private static final int USUAL_PER_CUSTOMER = 10;

  /** An office's first lunch. Many more would let one prankster book out a whole evening. */
  private static final int USUAL_PER_ADDRESS = 30;

  /** All of those colleagues may give the office's number. */
  private static final int USUAL_PER_NUMBER = USUAL_PER_ADDRESS;

  /** Lunch for thirty people, in pounds or euros. */
  private static final long USUAL_DOOR_TOTAL = 400;

  /** Round amounts of a similar size in whole units of each currency. A model estimated them. */
  private static final JsonNode DOOR_TOTALS =
      Json.resource(UnpaidLimits.class, "door-totals.json", JsonNode.class);

  public UnpaidLimits {
    requireCount("perCustomer", perCustomer);
    requireCount("perNumber", perNumber);
    requireCount("perAddress", perAddress);
    if (doorTotalPence != null) {
      Bounds.number("doorTotalPence", doorTotalPence, 1, Bounds.SCALED_PENCE);
    }
  }

  /** The limits of a real shop whose owner has chosen none. */
  public static UnpaidLimits usual(Region region) {
    long whole = DOOR_TOTALS.path(region.currency()).asLong(region.scaled(USUAL_DOOR_TOTAL));
    long pence = BigDecimal.valueOf(whole).movePointRight(region.currencyDigits()).longValue();
    return new UnpaidLimits(USUAL_PER_CUSTOMER, USUAL_PER_NUMBER, USUAL_PER_ADDRESS, pence);
  }

  /** The demo has no limits until somebody sets them. */
  public static UnpaidLimits of(String restaurantId, FactReader facts)
      throws CommittedState.Outdated {
    Optional<SetUnpaidLimits> chosen =
        LastWriteRegisters.remembered(
            SetUnpaidLimits.class,
            SetUnpaidLimits.KIND,
            SetUnpaidLimits::restaurantId,
            restaurantId,
            facts.committed());
    if (chosen.isPresent()) {
      return chosen.get().limits();
    }
    return facts.isDemo() ? NONE : usual(facts.region());
  }

  public boolean allowsAtDoor(long totalPence) {
    return doorTotalPence == null || totalPence <= doorTotalPence;
  }

  private static void requireCount(String field, @Nullable Integer orders) {
    if (orders != null) {
      Bounds.number(field, orders, 1, ORDERS_MAX);
    }
  }
}
