package grapevine.standin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Stores the newest payments, with indexes that keep each API call fast. Access is guarded by the
 * ledger's lock.
 */
final class PaymentStore {
  private static final Comparator<Entry> BY_TIME =
      Comparator.comparingLong(Entry::atMillis).thenComparing(Entry::id);

  private final int paymentsMax;
  private final Map<String, Payment> byToken = new LinkedHashMap<>();
  private final Map<String, String> tokenByOrder = new HashMap<>();
  private final Map<ListName, TreeSet<Entry>> lists = new HashMap<>();
  private final TreeSet<Entry> ends = new TreeSet<>(BY_TIME);
  private long forgotten;

  enum Kind {
    INTENTS,
    REFUNDS,
    DISPUTES
  }

  /** A Stripe object in a list response. */
  record Entry(long atMillis, String id) {}

  private record ListName(String account, Kind kind) {}

  PaymentStore(int paymentsMax) {
    this.paymentsMax = paymentsMax;
  }

  void put(Payment payment) {
    Payment before = byToken.put(payment.token(), payment);
    if (before != null) {
      unlist(before);
    } else if (payment.orderId() != null && payment.state() == Payment.State.OPEN) {
      tokenByOrder.put(payment.orderId(), payment.token());
    } else if (payment.orderId() != null) {
      tokenByOrder.putIfAbsent(payment.orderId(), payment.token());
    }
    for (Kind kind : Kind.values()) {
      for (Entry entry : entries(payment, kind)) {
        lists
            .computeIfAbsent(new ListName(payment.account(), kind), name -> new TreeSet<>(BY_TIME))
            .add(entry);
      }
    }
    if (payment.endsAtMillis() != null) {
      ends.add(new Entry(payment.endsAtMillis(), payment.token()));
    }
    if (byToken.size() > paymentsMax) {
      Payment oldest = byToken.remove(byToken.keySet().iterator().next());
      unlist(oldest);
      tokenByOrder.remove(oldest.orderId(), oldest.token());
      forgotten++;
    }
  }

  /** By the id of any of its objects, or of its order. Null if there is none. */
  Payment find(String id) {
    return byToken.get(
        tokenByOrder.getOrDefault(
            id, id.replaceFirst("^(cs_test|cs_live|pi|dp|re)_([0-9a-f]+).*", "$2")));
  }

  /** A payment whose page, hold or pending refund has run out; null if there is none. */
  Payment overdue(long nowMillis) {
    boolean isOverdue = !ends.isEmpty() && ends.first().atMillis() <= nowMillis;
    return isOverdue ? byToken.get(ends.first().id()) : null;
  }

  /**
   * The newest first.
   *
   * @param only the payment whose objects are wanted; null for all of the account
   * @param after null for the first page
   */
  List<Entry> page(
      String account, Kind kind, Payment only, String after, Predicate<Entry> isNew, int size) {
    NavigableSet<Entry> list = new TreeSet<>(BY_TIME);
    if (only == null) {
      list = lists.getOrDefault(new ListName(account, kind), new TreeSet<>(BY_TIME));
    } else {
      list.addAll(entries(only, kind));
    }
    if (after != null) {
      Payment owner = find(after);
      Entry last =
          (owner == null ? List.<Entry>of() : entries(owner, kind))
              .stream()
                  .filter(entry -> entry.id().equals(after))
                  .filter(list::contains)
                  .findFirst()
                  .orElseThrow(() -> StripeApiException.missing(after));
      list = list.headSet(last, false);
    }
    List<Entry> page = new ArrayList<>();
    for (Entry entry : list.descendingSet()) {
      if (page.size() == size || !isNew.test(entry)) {
        break;
      }
      page.add(entry);
    }
    return page;
  }

  /** The oldest first. */
  Collection<Payment> all() {
    return byToken.values();
  }

  long forgotten() {
    return forgotten;
  }

  private void unlist(Payment payment) {
    for (Kind kind : Kind.values()) {
      lists.computeIfPresent(
          new ListName(payment.account(), kind),
          (name, list) -> {
            entries(payment, kind).forEach(list::remove);
            return list.isEmpty() ? null : list;
          });
    }
    if (payment.endsAtMillis() != null) {
      ends.remove(new Entry(payment.endsAtMillis(), payment.token()));
    }
  }

  private static List<Entry> entries(Payment payment, Kind kind) {
    return switch (kind) {
      case INTENTS ->
          payment.triedAtMillis() == null
              ? List.of()
              : List.of(new Entry(payment.triedAtMillis(), payment.intentId()));
      case REFUNDS ->
          payment.refunds().stream().map(made -> new Entry(made.atMillis(), made.id())).toList();
      case DISPUTES ->
          payment.disputes().stream()
              .map(dispute -> new Entry(dispute.atMillis(), payment.idOf(dispute)))
              .toList();
    };
  }
}
