package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.standin.Payment;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reconciles the Stripe stand-in's ledger with the responses that clients got, and with the orders
 * read back from the cluster. The cluster must be idle during the reconciliation. The report counts
 * an order at most once for each kind of error.
 */
final class PaymentReconciler {
  private static final int SHOWN_MAX = 10;

  private final Map<String, List<Payment>> ledger = new TreeMap<>();
  private final Map<Wrong, Map<String, String>> found = new EnumMap<>(Wrong.class);
  private final List<ObservedPayment> told;
  private final boolean hadPartitions;
  private final List<ReadBack> readBacks = new ArrayList<>();

  record ReadBack(String orderId, String frontEnd, Optional<JsonNode> shown) {}

  enum Wrong {
    TWICE,
    LOST,
    KEPT_WITHOUT_FOOD;

    String words() {
      return name().replace('_', ' ');
    }
  }

  PaymentReconciler(List<ObservedPayment> told, List<Payment> payments, boolean hadPartitions) {
    this.hadPartitions = hadPartitions;
    this.told = List.copyOf(told);
    Stream.of(Wrong.values()).forEach(wrong -> found.put(wrong, new TreeMap<>()));
    for (Payment payment : payments) {
      ledger
          .computeIfAbsent(String.valueOf(payment.orderId()), id -> new ArrayList<>())
          .add(payment);
    }
    Set<String> strangers = new TreeSet<>(ledger.keySet());
    for (ObservedPayment order : told) {
      strangers.remove(order.orderId());
      judgeMoney(order);
    }
    for (String id : strangers) {
      if (heldPence(id) + takenPence(id) > refundedPence(id)) {
        add(Wrong.KEPT_WITHOUT_FOOD, id, "Stripe has money for an unknown order");
      }
    }
  }

  /**
   * Judges an order as one front end shows it.
   *
   * @param shown empty if the order is unknown there
   */
  void readBack(ObservedPayment order, String frontEnd, Optional<JsonNode> shown) {
    String id = order.orderId();
    readBacks.add(new ReadBack(id, frontEnd, shown));
    if (shown.isEmpty()) {
      add(Wrong.LOST, id, frontEnd + " does not have it");
      return;
    }
    JsonNode read = shown.get();
    if (!read.path("status").asText().equals(order.status())
        || read.path("totalPence").asLong() != order.pricePence()
        || read.at("/payment/online").asText().equals("TAKEN") != (takenPence(id) > 0)) {
      add(Wrong.LOST, id, frontEnd + " shows " + read + ", and the clients were " + order);
    }
    long missing = order.pricePence() - paidPence(order);
    if (order.isServed() && missing > read.path("unpaidPence").asLong()) {
      add(Wrong.LOST, id, missing + "p of its price are missing, and " + frontEnd + " hides that");
    }
    Map<String, Long> booked = new TreeMap<>();
    for (JsonNode refund : read.at("/payment/refunds")) {
      if (refund.path("state").asText().equals("DONE")) {
        booked.put(refund.path("id").asText(), refund.path("pence").asLong());
      }
    }
    if (!booked.equals(refunds(id))) {
      add(Wrong.LOST, id, frontEnd + " shows the refunds " + booked + ", Stripe " + refunds(id));
    }
  }

  List<ObservedPayment> told() {
    return told;
  }

  List<ReadBack> readBacks() {
    return List.copyOf(readBacks);
  }

  /** How many orders were shown as paid online. */
  long paid() {
    return told.stream().filter(ObservedPayment::wasPaid).count();
  }

  boolean isGood() {
    return found.values().stream().allMatch(Map::isEmpty);
  }

  /** The first findings of each kind. */
  List<String> findings() {
    List<String> lines = new ArrayList<>();
    found.forEach(
        (wrong, orders) ->
            orders.entrySet().stream()
                .limit(SHOWN_MAX)
                .forEach(
                    it -> lines.add(wrong.words() + " " + it.getKey() + ": " + it.getValue())));
    return lines;
  }

  String lastLine() {
    StringBuilder line = new StringBuilder(paid() + " paid");
    found.forEach(
        (wrong, orders) ->
            line.append(", " + orders.size() + " " + wrong.words().toLowerCase(Locale.ROOT)));
    return line.toString();
  }

  private void judgeMoney(ObservedPayment order) {
    String id = order.orderId();
    long cards = payments(id).filter(payment -> payment.paidAtMillis() != null).count();
    if (cards > 1) {
      add(Wrong.TWICE, id, cards + " payments were accepted");
    } else if (cards == 0 && order.wasPaid()) {
      add(Wrong.LOST, id, "it was shown as paid, and Stripe has no payment");
    }
    long charged = heldPence(id) + paidPence(order);
    if (order.isServed() && charged > order.pricePence()) {
      add(Wrong.TWICE, id, charged + "p are held or paid for food of " + order.pricePence() + "p");
    }
    if (order.isServed() && isChargedAtOnce(id) && !hadPartitions && charged < order.pricePence()) {
      add(Wrong.TWICE, id, "too much went back: " + refunds(id) + " of " + takenPence(id) + "p");
    }
    long kept = heldPence(id) + takenPence(id) - refundedPence(id);
    if (!order.isServed() && kept > 0) {
      add(Wrong.KEPT_WITHOUT_FOOD, id, "it is " + order.status() + ", and " + kept + "p are kept");
    }
    judgeRefunds(order);
  }

  private void judgeRefunds(ObservedPayment order) {
    String id = order.orderId();
    Map<String, Long> made = refunds(id);
    order
        .refunds()
        .forEach(
            (refund, pence) -> {
              long given = made.getOrDefault(refund, 0L);
              if (given != pence) {
                String what = "a refund of " + pence + "p has refunded " + given + "p";
                add(given < pence ? Wrong.LOST : Wrong.TWICE, id, what);
              }
            });
    // Nothing else is due for food that was served, because every shortening comes before READY.
    made.keySet().removeAll(returnedByItself(order).keySet());
    if (order.isServed() && !order.refunds().keySet().containsAll(made.keySet())) {
      add(Wrong.TWICE, id, "Stripe has the refunds " + made + ", the owner " + order.refunds());
    }
  }

  /**
   * The automatic refunds that a served order may have. A payment that was charged at once has them
   * for removed dishes, and if the customer chooses the door and still pays in an open tab. A card
   * has them only in the second case, if a kitchen across a partition takes the money. The order
   * must then show that it is unpaid.
   */
  private Map<String, Long> returnedByItself(ObservedPayment order) {
    boolean mayHaveAny = isChargedAtOnce(order.orderId()) || (hadPartitions && !order.wasPaid());
    Map<String, Long> automatic = refunds(order.orderId());
    automatic.keySet().removeIf(id -> !mayHaveAny || !id.startsWith("auto-"));
    return automatic;
  }

  /** What the customer has paid, online and at the door, before the owner's refunds. */
  private long paidPence(ObservedPayment order) {
    long returned = returnedByItself(order).values().stream().mapToLong(Long::longValue).sum();
    return takenPence(order.orderId()) - returned + order.collectedPence();
  }

  private boolean isChargedAtOnce(String id) {
    return payments(id).anyMatch(Payment::byBank);
  }

  private long heldPence(String id) {
    return payments(id)
        .filter(payment -> payment.state() == Payment.State.HELD)
        .mapToLong(payment -> payment.terms().pence())
        .sum();
  }

  private long takenPence(String id) {
    return payments(id).mapToLong(Payment::capturedPence).sum();
  }

  private long refundedPence(String id) {
    return refunds(id).values().stream().mapToLong(Long::longValue).sum();
  }

  /** What Stripe has given back, by our id of the refund. A doubled refund has twice its pence. */
  private Map<String, Long> refunds(String id) {
    Map<String, Long> made = new TreeMap<>();
    payments(id)
        .flatMap(payment -> payment.refunds().stream())
        .filter(refund -> refund.status().equals("succeeded"))
        .forEach(
            refund ->
                made.merge(
                    refund.metadata().getOrDefault("grapevine_refund", refund.id()),
                    refund.pence(),
                    Long::sum));
    return made;
  }

  private Stream<Payment> payments(String id) {
    return ledger.getOrDefault(id, List.of()).stream();
  }

  private void add(Wrong wrong, String id, String what) {
    found.get(wrong).putIfAbsent(id, what);
  }
}
