package grapevine.standin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.standin.Payment.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders payments as Stripe's JSON objects. {@code expand} contains paths such as {@code
 * latest_charge.refunds}. An object that is not expanded appears only as an id, or is absent.
 */
final class StripeJson {
  static final String VERSION = "2025-12-15.clover";
  private static final int EMBEDDED_REFUNDS_MAX = 10;

  private StripeJson() {}

  static ObjectNode session(Payment payment, String baseUrl, List<String> expand) {
    Payment.Terms terms = payment.terms();
    boolean isOpen = payment.state() == State.OPEN;
    ObjectNode session =
        object(
                payment,
                "checkout.session",
                payment.sessionId(),
                payment.openedAtMillis(),
                terms.metadata())
            .put("mode", "payment")
            .put("amount_total", terms.pence())
            .put("expires_at", terms.expiresAtMillis() / 1_000)
            .put("success_url", terms.successUrl())
            .put("cancel_url", terms.cancelUrl())
            .put("url", isOpen ? baseUrl + HostedCheckoutPage.PATH + payment.sessionId() : null)
            .put(
                "status",
                isOpen ? "open" : payment.state() == State.EXPIRED ? "expired" : "complete")
            // Stripe does not say what it is during a hold. A client must not rely on it.
            .put("payment_status", payment.state() == State.CAPTURED ? "paid" : "unpaid");
    terms.methods().forEach(session.putArray("payment_method_types")::add);
    return payment.triedAtMillis() == null
        ? session.putNull("payment_intent")
        : withIntent(session, payment, expand);
  }

  static ObjectNode intent(Payment payment, List<String> expand) {
    Payment.Terms terms = payment.terms();
    ObjectNode intent =
        object(
                payment,
                "payment_intent",
                payment.intentId(),
                payment.triedAtMillis(),
                terms.intentMetadata())
            .put("amount", terms.pence())
            .put("amount_capturable", payment.state() == State.HELD ? terms.pence() : 0)
            .put("amount_received", payment.capturedPence())
            // Stripe does not say what it is if only cards are held. A client must not rely on it.
            .put(
                "capture_method",
                terms.holds() && terms.methods().size() == 1 ? "manual" : "automatic_async")
            .put("description", terms.description())
            .put("cancellation_reason", payment.state() == State.LAPSED ? "expired" : null)
            .put(
                "status",
                switch (payment.state()) {
                  case OPEN -> "requires_payment_method";
                  case HELD -> "requires_capture";
                  case CAPTURED -> "succeeded";
                  case EXPIRED, CANCELLED, LAPSED -> "canceled";
                });
    return has(expand, "latest_charge")
        ? intent.set("latest_charge", charge(payment, below(expand, "latest_charge")))
        : intent.put("latest_charge", chargeId(payment));
  }

  static ObjectNode charge(Payment payment, List<String> expand) {
    boolean isPaid = payment.paidAtMillis() != null;
    long atMillis = isPaid ? payment.paidAtMillis() : payment.triedAtMillis();
    ObjectNode charge =
        object(payment, "charge", chargeId(payment), atMillis, payment.terms().intentMetadata())
            .put("payment_intent", payment.intentId())
            .put("status", isPaid ? "succeeded" : "failed")
            .put("amount", payment.terms().pence())
            .put("amount_captured", payment.capturedPence())
            .put("amount_refunded", payment.refundedPence())
            .put("captured", payment.state() == State.CAPTURED)
            .put("disputed", payment.dispute() != null);
    ObjectNode details =
        charge
            .putObject("payment_method_details")
            .put("type", payment.method())
            .putObject(payment.method());
    if (isPaid && payment.terms().holds() && !payment.byBank()) {
      details.put("capture_before", (atMillis + Payment.HOLD_MILLIS) / 1_000);
    }
    if (has(expand, "refunds")) {
      List<ObjectNode> refunds = new ArrayList<>();
      payment.refunds().forEach(made -> refunds.add(refund(payment, made, List.of())));
      Collections.reverse(refunds);
      charge.set(
          "refunds",
          list("/v1/charges/" + chargeId(payment) + "/refunds", refunds, EMBEDDED_REFUNDS_MAX));
    }
    return charge;
  }

  static ObjectNode refund(Payment payment, Payment.Refund made, List<String> expand) {
    ObjectNode refund =
        object(payment, "refund", made.id(), made.atMillis(), made.metadata())
            .put("amount", made.pence())
            .put("charge", chargeId(payment))
            .put("status", made.status());
    // Unlike the other objects, a refund does not say which mode it is in.
    refund.remove("livemode");
    if (made.isPending()) {
      refund.put("pending_reason", payment.byBank() ? "processing" : "insufficient_funds");
    }
    return withIntent(refund, payment, expand);
  }

  /** A dispute does not get the metadata of its payment. */
  static ObjectNode dispute(Payment payment, Payment.Dispute one, List<String> expand) {
    ObjectNode dispute =
        object(payment, "dispute", payment.idOf(one), one.atMillis(), Map.of())
            .put("amount", one.pence() == null ? payment.capturedPence() : one.pence())
            .put("charge", chargeId(payment))
            .put("status", one.status());
    return withIntent(dispute, payment, expand);
  }

  /** The first {@code size} of the objects, and whether there are more. */
  static ObjectNode account(String id) {
    ObjectNode account = Json.mapper().createObjectNode().put("id", id).put("object", "account");
    account.putObject("settings").putObject("dashboard").put("display_name", "Stand-in");
    return account;
  }

  static ObjectNode list(String url, List<ObjectNode> objects, int size) {
    ObjectNode list = Json.mapper().createObjectNode().put("object", "list").put("url", url);
    list.putArray("data").addAll(objects.subList(0, Math.min(size, objects.size())));
    return list.put("has_more", objects.size() > size);
  }

  static List<String> below(List<String> expand, String field) {
    return expand.stream()
        .filter(path -> path.startsWith(field + "."))
        .map(path -> path.substring(field.length() + 1))
        .toList();
  }

  private static boolean has(List<String> expand, String field) {
    return expand.contains(field) || !below(expand, field).isEmpty();
  }

  private static ObjectNode withIntent(ObjectNode object, Payment payment, List<String> expand) {
    return has(expand, "payment_intent")
        ? object.set("payment_intent", intent(payment, below(expand, "payment_intent")))
        : object.put("payment_intent", payment.intentId());
  }

  private static String chargeId(Payment payment) {
    return "ch_" + payment.token();
  }

  private static ObjectNode object(
      Payment payment, String kind, String id, long createdMillis, Map<String, String> metadata) {
    ObjectNode object =
        Json.mapper()
            .createObjectNode()
            .put("id", id)
            .put("object", kind)
            .put("created", createdMillis / 1_000)
            .put("currency", payment.terms().currency())
            .put("livemode", payment.inLiveMode());
    new TreeMap<>(metadata).forEach(object.putObject("metadata")::put);
    return object;
  }
}
