package grapevine.client.dialogue;

import grapevine.client.json.Menu;
import grapevine.client.json.Order;
import grapevine.client.json.Quote;
import grapevine.client.json.Restaurant;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.PostcodeText;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.payments.PaymentMethod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The order that the user has entered so far. Used by the dialogue's thread. After Ctrl-C, another
 * thread reads the volatile fields.
 */
final class OrderDraft {
  String postcode;
  final List<Restaurant> restaurants = new ArrayList<>();
  String nextCursor;

  /** The words that the listed restaurants match; empty if all are listed. */
  String search = "";

  /** The words by which the chosen restaurant was found; empty without a search. */
  String foundBy = "";

  /** The credits of the data's providers, to be shown with the list. */
  final List<String> attributions = new ArrayList<>();

  Restaurant restaurant;
  Menu menu;

  /** The basket at the chosen restaurant. */
  List<BasketEntry> basket = new ArrayList<>();

  /** By the restaurant's id, so that a look at another menu loses nothing. */
  private final Map<String, List<BasketEntry>> baskets = new HashMap<>();

  boolean collection;

  /** In RFC 3339; null for as soon as possible. */
  String wantedAt;

  /** Null for none. */
  String voucher;

  long tipPence;

  /** Null to pay at the door without saying how. */
  PaymentMethod paymentMethod;

  Quote quote;
  String name = "";
  String line1 = "";
  String line2 = "";
  String phone = "";
  String allergy = "";
  String note = "";

  /** As it was seen last; null until it is placed. */
  volatile Order placed;

  /** True while the order is on its way to a front end. */
  volatile boolean isPlacing;

  volatile boolean isInterrupted;

  /** Whether two replica managers have confirmed that order. */
  boolean isStoredTwice;

  /**
   * True after an attempt without an answer. From then on, only a success ends the checkout,
   * because a later refusal does not show whether the first attempt placed the order.
   */
  volatile boolean outcomeUnknown;

  /** The order that was placed before this one; null if there is none. */
  volatile Order earlier;

  ExitCode exitCode = ExitCode.DONE;

  private volatile String idempotencyKey;

  /** The key of this checkout. Every retry uses it, so that only one order is placed. */
  String idempotencyKey() {
    if (idempotencyKey == null) {
      idempotencyKey = UUID.randomUUID().toString();
    }
    return idempotencyKey;
  }

  /** The newest order of this dialogue; null if there is none. */
  Order lastPlaced() {
    return placed != null ? placed : earlier;
  }

  /** Called after a refusal, which placed no order: the next attempt needs a new key. */
  void startNewCheckout() {
    idempotencyKey = null;
  }

  /** The draft of the next order, with the customer's details and the other baskets. */
  OrderDraft next() {
    OrderDraft next = new OrderDraft();
    next.earlier = placed;
    next.baskets.putAll(baskets);
    next.baskets.remove(restaurant.id());
    next.name = name;
    next.line1 = line1;
    next.line2 = line2;
    next.phone = phone;
    next.allergy = allergy;
    return next;
  }

  void list(String words, Restaurant.SearchResults found) {
    search = words;
    restaurants.clear();
    restaurants.addAll(found.items());
    nextCursor = found.nextCursor();
    attributions.clear();
    attributions.addAll(PostcodeText.attributions(found.attributions()));
  }

  /** Adds to a line that has the same dish and choices, if there is one. Returns the line. */
  BasketEntry add(BasketEntry entry) {
    for (int i = 0; i < basket.size(); i++) {
      int together = basket.get(i).quantity() + entry.quantity();
      if (basket.get(i).isSameFoodAs(entry) && together <= DishQuestions.QUANTITY_MAX) {
        basket.set(i, entry.times(together));
        return basket.get(i);
      }
    }
    basket.add(entry);
    return entry;
  }

  void choose(Restaurant chosen) {
    boolean same = restaurant != null && restaurant.id().equals(chosen.id());
    if (!same) {
      basket = baskets.computeIfAbsent(chosen.id(), id -> new ArrayList<>());
      menu = null;
      startNewCheckout();
    }
    restaurant = chosen;
  }

  /** The basket alone: name and address are asked for after the bill. */
  QuoteRequest quoteRequest() {
    return Requests.checked(() -> request(null, null).toQuoteRequest());
  }

  /** The order at the price that the user has seen. Saying yes to it also confirms the age. */
  OrderRequest request() {
    return Requests.checked(() -> request(deliverTo(), quote.totalPence()).withAllergy(allergy))
        .withAgeConfirmed(quote.ageConfirmationRequired());
  }

  private OrderRequest request(DeliverTo deliverTo, Long expectedTotalPence) {
    return new OrderRequest(
        restaurant.id(),
        collection ? FulfilmentType.COLLECTION : FulfilmentType.DELIVERY,
        postcode,
        basket.stream().map(BasketEntry::line).toList(),
        voucher,
        tipPence,
        deliverTo,
        nullIfEmpty(note),
        expectedTotalPence,
        wantedAt,
        null,
        paymentMethod);
  }

  private DeliverTo deliverTo() {
    return collection
        ? DeliverTo.collectedBy(name, nullIfEmpty(phone))
        : new DeliverTo(name, line1, nullIfEmpty(line2), nullIfEmpty(phone));
  }

  private static String nullIfEmpty(String text) {
    return text.isEmpty() ? null : text;
  }
}
