package grapevine.ordering.office;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.orders.Order;
import grapevine.ordering.state.ListCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A page costs no more than its bounds, and the pages together leave nothing out. */
class OrderScanTest {
  private static final int ORDERS_MAX = 300;

  private final List<Long> seen = new ArrayList<>();

  /**
   * Order n belongs to restaurant n / 1,000. Every 250th restaurant has 700, and the others none.
   */
  private final class Walk extends OrderScan<Long> {
    private final Set<String> asked = new TreeSet<>();

    Walk() {
      super(ORDERS_MAX);
    }

    @Override
    List<Long> next(String restaurantId, ListCursor after, int limit) {
      asked.add(restaurantId);
      long restaurant = Long.parseLong(restaurantId);
      long end = restaurant * 1_000 + (restaurant % 250 == 0 ? 700 : 0);
      long first = after == null ? restaurant * 1_000 : after.atMillis() + 1;
      return LongStream.range(first, end).limit(limit).boxed().toList();
    }

    @Override
    ListCursor placeOf(Long order) {
      return ListCursor.endOf(order);
    }

    @Override
    Optional<Order> sought(Long order) {
      seen.add(order);
      return Optional.empty();
    }
  }

  @Test
  void every_order_of_a_thousand_restaurants_is_looked_at_once_in_bounded_pages() throws Exception {
    NavigableSet<String> ids = new TreeSet<>();
    IntStream.range(0, 1_000).forEach(id -> ids.add(Integer.toString(id)));
    String cursor = null;
    int looked = 0;
    do {
      Walk walk = new Walk();
      OfficeQuery.OrderResults page = walk.page(ids, cursor);
      cursor = page.page().nextCursor();
      looked += page.looked();
      assertThat(page.looked()).isLessThanOrEqualTo(ORDERS_MAX);
      assertThat(walk.asked).hasSizeBetween(1, OrderScan.RESTAURANTS_MAX);
      assertThat(page.restaurantsLeft() == 0).isEqualTo(cursor == null);
    } while (cursor != null);

    assertThat(seen).hasSize(4 * 700).hasSize(looked).doesNotHaveDuplicates();
  }
}
