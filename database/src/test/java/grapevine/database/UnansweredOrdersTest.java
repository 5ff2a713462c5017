package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.UnansweredOrders;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class UnansweredOrdersTest {

  @TempDir Path directory;
  @RegisterExtension private final OrderRows rows = new OrderRows(() -> directory);
  private UnansweredOrders orders;

  @BeforeEach
  void open() {
    orders = new UnansweredOrders(rows.reader());
  }

  /** Some are in the tables, the newest in memory only. */
  @Test
  void unanswered_orders_are_read_in_steps_by_the_time_they_are_due() {
    for (int n = 40; n >= 1; n--) {
      rows.place("k" + n, FulfilmentType.DELIVERY, n);
      rows.place("accepted" + n, FulfilmentType.DELIVERY, n);
      rows.command("accepted" + n, OrderCommandKind.ACCEPT, n, null);
      if (n % 3 == 0) {
        rows.commit();
      }
    }
    rows.commit();

    List<WorkListEntry> all = orders.due(ListCursor.endOf(0), 40, 100);
    assertThat(all).extracting(WorkListEntry::atMillis).hasSize(40).isSorted();
    assertThat(all).extracting(WorkListEntry::orderId).startsWith(Samples.orderId("k1"));
    assertThat(orders.due(all.get(9).place(), 40, 100)).isEqualTo(all.subList(10, 40));
    assertThat(orders.due(ListCursor.endOf(0), 40, 10)).isEqualTo(all.subList(0, 10));
    assertThat(orders.due(ListCursor.endOf(5), 12, 100)).isEqualTo(all.subList(5, 12));
  }

  @Test
  void a_telephone_order_is_never_unanswered() {
    ObjectNode order =
        Json.mapper().valueToTree(Samples.order("call", FulfilmentType.DELIVERY, 1_000));
    rows.make("call", Json.read(order.put("byTelephone", true).toString(), Operation.class));
    rows.place("online", FulfilmentType.DELIVERY, 1_000);
    rows.commit();

    assertThat(orders.due(ListCursor.endOf(0), 1_000, 10))
        .extracting(WorkListEntry::orderId)
        .containsExactly(Samples.orderId("online"));
  }

  @Test
  void only_what_nobody_has_answered_is_found() {
    rows.place("open", FulfilmentType.DELIVERY, 1_000);
    rows.place("accepted", FulfilmentType.DELIVERY, 1_000);
    rows.commit();
    List<WorkListEntry> all = orders.due(ListCursor.endOf(0), 1_000, 10);
    rows.command("accepted", OrderCommandKind.ACCEPT, 2_000, null);
    rows.commit();

    assertThat(all.stream().flatMap(placed -> orders.find(placed.order()).stream()))
        .singleElement()
        .satisfies(
            open -> {
              assertThat(open.orderId()).isEqualTo(Samples.orderId("open"));
              assertThat(open.customerId()).isEqualTo(Samples.CUSTOMER);
              assertThat(open.dueAtMillis()).isEqualTo(1_000);
              assertThat(open.dot().origin()).isEqualTo(Samples.ME);
            });
  }
}
