package grapevine.client.demo;

import grapevine.api.Subscription;
import grapevine.client.json.Order;
import grapevine.client.text.OrderText;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Watches the order of Ann, the demo's customer, and prints each new status. */
final class DemoOrderWatcher implements AutoCloseable {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final DemoUser owner;
  private final DemoNarrator narrator;
  private final List<String> statuses = new ArrayList<>();
  private final Subscription stream;

  DemoOrderWatcher(DemoUser owner, String orderId, DemoNarrator narrator) {
    this.owner = owner;
    this.narrator = narrator;
    this.stream = owner.api().followOrder(orderId, this::shown);
  }

  private synchronized void shown(Order order) {
    String status = order.status();
    if (!statuses.contains(status)) {
      statuses.add(status);
      narrator.says(owner.name(), "(her screen) " + OrderText.statusLine(order));
      notifyAll();
    }
  }

  /** Waits until this status was shown. */
  synchronized void await(String status) {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    try {
      while (!statuses.contains(status)) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        DemoFailed.unless(left > 0, "The screen never showed " + status + ", only " + statuses);
        wait(left);
      }
    } catch (InterruptedException e) {
      throw DemoFailed.interrupted();
    }
  }

  /** All statuses so far, in the order in which they were shown. */
  synchronized List<String> statuses() {
    return List.copyOf(statuses);
  }

  @Override
  public void close() {
    stream.close();
  }
}
