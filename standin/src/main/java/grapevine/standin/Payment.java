package grapevine.standin;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Region;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One Checkout Session with its PaymentIntent, charge, refunds and disputes.
 *
 * @param token the part that the ids of all these objects share
 * @param account empty for the API key's own account
 * @param triedAtMillis when the PaymentIntent was made; null until the customer tries to pay
 * @param paidAtMillis null until a payment is accepted
 * @param dispute the newest; null if there is none
 * @param method Stripe's name of the method that the customer has tried last
 */
public record Payment(
    String token,
    String account,
    Terms terms,
    long openedAtMillis,
    State state,
    Long triedAtMillis,
    Long paidAtMillis,
    long capturedPence,
    List<Refund> refunds,
    Dispute dispute,
    String method) {
  static final long HOLD_MILLIS = 7 * Ledger.DAY_MILLIS;

  /** How long the refund of a bank redirect is pending. At Stripe, it can be days. */
  static final long BANK_REFUND_MILLIS = 2_000;

  public enum State {
    OPEN,
    /** The page was closed before anybody paid. */
    EXPIRED,
    HELD,
    CAPTURED,
    CANCELLED,
    /** Nobody has captured or cancelled the hold in time. */
    LAPSED
  }

  /**
   * The parameters that the Checkout Session was created with. {@code description}, {@code
   * cancelUrl} and {@code locale} may be null. The amount is in Stripe's units of the currency.
   *
   * @param holds whether a card is held. No other method is
   * @param methods Stripe's names of the payment methods that the page offers
   * @param live true if it was made with a live key; else null, and not written
   */
  public record Terms(
      long pence,
      String name,
      String description,
      boolean holds,
      String successUrl,
      String cancelUrl,
      long expiresAtMillis,
      Map<String, String> metadata,
      Map<String, String> intentMetadata,
      String currency,
      String locale,
      List<String> methods,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean live) {
    public Terms {
      // The ledger files of earlier releases name no currency and no methods.
      currency =
          currency == null ? Region.byDefault().currency().toLowerCase(Locale.ROOT) : currency;
      methods = methods == null ? List.of(PaymentMethods.CARD) : List.copyOf(methods);
    }

    StripeCurrency rules() {
      return new StripeCurrency(currency);
    }
  }

  /**
   * @param status pending, succeeded, failed or canceled
   */
  public record Refund(
      String id, long pence, String status, long atMillis, Map<String, String> metadata) {
    boolean isPending() {
      return status.equals("pending");
    }

    boolean isVoid() {
      return status.equals("failed") || status.equals("canceled");
    }
  }

  /**
   * @param status needs_response, won or lost; of an inquiry, warning_needs_response or
   *     warning_closed
   * @param pence null for all that was captured
   * @param earlier the dispute before this one; null if there is none
   */
  public record Dispute(String status, long atMillis, Long pence, Dispute earlier) {
    Dispute in(String next) {
      return new Dispute(next, atMillis, pence, earlier);
    }

    boolean isOpenInquiry() {
      return status.equals("warning_needs_response");
    }

    boolean isOpen() {
      return status.endsWith("needs_response");
    }

    boolean allowsRefunds() {
      return status.equals("won") || status.startsWith("warning_");
    }
  }

  public Payment {
    refunds = List.copyOf(refunds);
    method = method == null ? PaymentMethods.CARD : method;
  }

  /** A payment by card. */
  public Payment(
      String token,
      String account,
      Terms terms,
      long openedAtMillis,
      State state,
      Long triedAtMillis,
      Long paidAtMillis,
      long capturedPence,
      List<Refund> refunds,
      Dispute dispute) {
    this(
        token,
        account,
        terms,
        openedAtMillis,
        state,
        triedAtMillis,
        paidAtMillis,
        capturedPence,
        refunds,
        dispute,
        null);
  }

  /** Whether the method is iDEAL, Bancontact or PayPal. */
  public boolean byBank() {
    return !method.equals(PaymentMethods.CARD);
  }

  public String sessionId() {
    return (inLiveMode() ? "cs_live_" : "cs_test_") + token;
  }

  boolean inLiveMode() {
    return terms.live() != null;
  }

  public String intentId() {
    return "pi_" + token;
  }

  /** Grapevine's order; null if the metadata names none. */
  public String orderId() {
    return terms.metadata().get("grapevine_order");
  }

  /** Failed and cancelled refunds do not count. */
  public long refundedPence() {
    return refunds.stream().filter(refund -> !refund.isVoid()).mapToLong(Refund::pence).sum();
  }

  /** The newest first. */
  List<Dispute> disputes() {
    return Stream.iterate(dispute, Objects::nonNull, Dispute::earlier).toList();
  }

  String idOf(Dispute one) {
    return "dp_" + token + "_" + (disputes().size() - disputes().indexOf(one));
  }

  /** When the page, the hold or a bank's refund ends by itself; null if there is none. */
  Long endsAtMillis() {
    return switch (state) {
      case OPEN -> terms.expiresAtMillis();
      case HELD -> paidAtMillis + HOLD_MILLIS;
      case CAPTURED ->
          refunds.stream()
              .filter(refund -> byBank() && refund.isPending())
              .map(refund -> refund.atMillis() + BANK_REFUND_MILLIS)
              .findFirst()
              .orElse(null);
      default -> null;
    };
  }

  Payment tried(long nowMillis, String by, boolean isAccepted) {
    return new Payment(
        token,
        account,
        terms,
        openedAtMillis,
        isAccepted ? State.HELD : State.OPEN,
        triedAtMillis == null ? Long.valueOf(nowMillis) : triedAtMillis,
        isAccepted ? nowMillis : null,
        0,
        refunds,
        dispute,
        by);
  }

  Payment ended(State end, long pence) {
    return changed(end, pence, refunds, dispute);
  }

  Payment with(List<Refund> all) {
    return changed(state, capturedPence, all, dispute);
  }

  Payment with(Dispute next) {
    return changed(state, capturedPence, refunds, next);
  }

  private Payment changed(State next, long pence, List<Refund> all, Dispute disputed) {
    return new Payment(
        token,
        account,
        terms,
        openedAtMillis,
        next,
        triedAtMillis,
        paidAtMillis,
        pence,
        all,
        disputed,
        method);
  }
}
