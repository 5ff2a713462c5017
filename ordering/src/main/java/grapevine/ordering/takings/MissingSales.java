package grapevine.ordering.takings;

import grapevine.ordering.orders.DeviceSale;
import grapevine.ordering.orders.PlaceOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Finds the gaps in the numbers of each device's sales on one day. Not thread-safe. */
@NullMarked
final class MissingSales {
  private record Sale(String orderId, long atMillis) {}

  private final Map<String, Map<Integer, Sale>> byDevice = new TreeMap<>();

  void add(PlaceOrder order) {
    DeviceSale sale = order.deviceSale();
    DeviceSale.Sequence sequence = sale == null ? null : sale.sequence();
    if (sequence != null) {
      byDevice
          .computeIfAbsent(sequence.device(), device -> new TreeMap<>())
          .put(sequence.number(), new Sale(order.orderId(), order.placedAtMillis()));
    }
  }

  /** Does not change the other. */
  void add(MissingSales other) {
    other.byDevice.forEach(
        (device, sales) ->
            byDevice.computeIfAbsent(device, absent -> new TreeMap<>()).putAll(sales));
  }

  /** Each item names the sale after a gap. Nothing shows that a device's last sales are missing. */
  TillLog log() {
    List<TillLog.Item> items = new ArrayList<>();
    for (Map<Integer, Sale> sales : byDevice.values()) {
      int expected = 1;
      for (Map.Entry<Integer, Sale> next : sales.entrySet()) {
        Sale sale = next.getValue();
        if (next.getKey() > expected) {
          items.add(TillLog.Item.missing(next.getKey() - expected, sale.orderId, sale.atMillis));
        }
        expected = next.getKey() + 1;
      }
    }
    return new TillLog(0, items, 0);
  }
}
