package grapevine.standin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The parameters and the behaviour of each Stripe operation. Parameters are validated in a separate
 * first step, because Stripe stores no response for an idempotency key until the operation has
 * started.
 */
record StripeOperationHandlers(
    Ledger ledger, WebhookEndpoints webhooks, String baseUrl, String ownAccount, boolean isLive) {
  private static final long PENCE_MAX = 999_999_999_999L;
  private static final long OPEN_MILLIS_MIN = 30 * 60 * 1_000L;
  private static final int PAGE_DEFAULT = 10;
  private static final int PAGE_MAX = 100;

  /** The longest paths that can be expanded. */
  private static final String OF_INTENT = "latest_charge.refunds";

  private static final String TO_INTENT = "payment_intent." + OF_INTENT;

  /** Checks the parameters, and returns the work. Both throw a {@link StripeApiException}. */
  Supplier<StandInResponse> prepare(
      StripeOperation.Match match, String account, FormParameters form) {
    String id = match.subject();
    Supplier<StandInResponse> work =
        switch (match.call()) {
          case OPEN -> {
            Payment.Terms terms = terms(form);
            yield session(form, () -> ledger.open(account, terms));
          }
          case READ -> session(form, () -> ofSession(account, id));
          case EXPIRE -> session(form, () -> ledger.expire(ofSession(account, id).sessionId()));
          case CAPTURE -> {
            Long pence = pence(form, "amount_to_capture");
            yield intent(form, () -> ledger.capture(ofIntent(account, id).intentId(), pence));
          }
          case CANCEL -> intent(form, () -> ledger.cancel(ofIntent(account, id).intentId()));
          case REFUND -> refund(account, form);
          case LIST -> list(account, id, form);
          case ACCOUNT -> () -> StandInResponse.ok(() -> StripeJson.account(ownAccount));
          case CREATE_WEBHOOK -> webhooks.prepareCreate(form);
          case LIST_WEBHOOKS -> webhooks.prepareList(form);
          case UPDATE_WEBHOOK -> webhooks.prepareUpdate(id, form);
          case DELETE_WEBHOOK -> webhooks.prepareDelete(id);
        };
    form.refuseTheRest();
    return work;
  }

  private Payment.Terms terms(FormParameters form) {
    form.oneOf("mode", List.of("payment"));
    String managed = "managed_payments[enabled]";
    boolean isStated = form.has(managed) && !ledger.isManagedPaymentsUnknown();
    if (isStated
        ? form.oneOf(managed, List.of("true", "false")).equals("true")
        : ledger.hasManagedPayments()) {
      throw StripeApiException.invalid(
          null,
          "Unsupported parameter: payment_method_types. Managed Payments handles this parameter for"
              + " you. Remove payment_method_types, or pass managed_payments[enabled]=false.");
    }
    StripeCurrency currency = StripeCurrency.of(form.text("line_items[0][price_data][currency]"));
    long pence =
        form.number("line_items[0][price_data][unit_amount]", 0, PENCE_MAX)
            * form.number("line_items[0][quantity]", 1, 999);
    currency.requireChargeable(pence);
    if (pence > PENCE_MAX) {
      throw StripeApiException.invalid("amount_too_large", "The total can have at most 12 digits.");
    }
    PaymentMethods methods = PaymentMethods.of(form, currency, ledger.activeMethods());
    if (form.has("adaptive_pricing[enabled]")) {
      // The stand-in converts no prices.
      form.oneOf("adaptive_pricing[enabled]", List.of("false"));
    }
    // The stand-in's page does not show it.
    var unused = form.optional("custom_text[submit][message]");
    long now = ledger.nowMillis();
    long latest = now + Ledger.DAY_MILLIS;
    Map<String, String> metadata = form.metadata("metadata");
    Map<String, String> ofIntent = form.metadata("payment_intent_data[metadata]");
    return new Payment.Terms(
        pence,
        form.text("line_items[0][price_data][product_data][name]"),
        form.optional("payment_intent_data[description]"),
        methods.holdsCards(),
        url(form, "success_url"),
        form.has("cancel_url") ? url(form, "cancel_url") : null,
        form.has("expires_at")
            ? 1_000 * form.number("expires_at", (now + OPEN_MILLIS_MIN) / 1_000, latest / 1_000)
            : latest,
        metadata,
        ofIntent.equals(metadata) ? metadata : ofIntent,
        currency.code(),
        form.optional("locale"),
        methods.offered(),
        isLive ? true : null);
  }

  private Supplier<StandInResponse> session(FormParameters form, Supplier<Payment> work) {
    List<String> expand = expand(form, TO_INTENT);
    return () -> {
      Payment payment = work.get();
      return StandInResponse.ok(() -> StripeJson.session(payment, baseUrl, expand));
    };
  }

  private static Supplier<StandInResponse> intent(FormParameters form, Supplier<Payment> work) {
    List<String> expand = expand(form, OF_INTENT);
    return () -> {
      Payment payment = work.get();
      return StandInResponse.ok(() -> StripeJson.intent(payment, expand));
    };
  }

  private Supplier<StandInResponse> refund(String account, FormParameters form) {
    String id = form.text("payment_intent");
    Long pence = pence(form, "amount");
    Map<String, String> metadata = form.metadata("metadata");
    List<String> expand = expand(form, TO_INTENT);
    return () -> {
      Payment payment = ledger.refund(ofIntent(account, id).intentId(), pence, metadata);
      Payment.Refund made = payment.refunds().get(payment.refunds().size() - 1);
      return StandInResponse.ok(() -> StripeJson.refund(payment, made, expand));
    };
  }

  private Supplier<StandInResponse> list(String account, String name, FormParameters form) {
    PaymentStore.Kind kind =
        switch (name) {
          case "refunds" -> PaymentStore.Kind.REFUNDS;
          case "disputes" -> PaymentStore.Kind.DISPUTES;
          default -> PaymentStore.Kind.INTENTS;
        };
    boolean isOfIntents = kind == PaymentStore.Kind.INTENTS;
    String intent = isOfIntents ? null : form.optional("payment_intent");
    String after = form.optional("starting_after");
    long since = form.has("created[gte]") ? form.number("created[gte]", 0, 1L << 40) : 0;
    int size = form.has("limit") ? (int) form.number("limit", 1, PAGE_MAX) : PAGE_DEFAULT;
    List<String> expand =
        StripeJson.below(expand(form, "data." + (isOfIntents ? OF_INTENT : TO_INTENT)), "data");
    return () -> {
      Payment only = intent == null ? null : ofIntent(account, intent);
      List<ObjectNode> objects =
          ledger.list(account, kind, only, after, since * 1_000, size + 1).stream()
              .map(listed -> shape(kind, listed, expand))
              .toList();
      return StandInResponse.ok(() -> StripeJson.list("/v1/" + name, objects, size));
    };
  }

  private static ObjectNode shape(
      PaymentStore.Kind kind, Ledger.Listed listed, List<String> expand) {
    Payment payment = listed.payment();
    return switch (kind) {
      case INTENTS -> StripeJson.intent(payment, expand);
      case DISPUTES ->
          payment.disputes().stream()
              .filter(dispute -> payment.idOf(dispute).equals(listed.id()))
              .map(dispute -> StripeJson.dispute(payment, dispute, expand))
              .findFirst()
              .orElseThrow();
      case REFUNDS ->
          payment.refunds().stream()
              .filter(made -> made.id().equals(listed.id()))
              .map(made -> StripeJson.refund(payment, made, expand))
              .findFirst()
              .orElseThrow();
    };
  }

  private Payment ofSession(String account, String id) {
    Payment payment = ledger.payment(id);
    if (!payment.account().equals(account) || !payment.sessionId().equals(id)) {
      throw StripeApiException.missing(id);
    }
    return payment;
  }

  private Payment ofIntent(String account, String id) {
    Payment payment = ledger.payment(id);
    if (!payment.account().equals(account)
        || !payment.intentId().equals(id)
        || payment.triedAtMillis() == null) {
      throw StripeApiException.missing(id);
    }
    return payment;
  }

  private static Long pence(FormParameters form, String name) {
    return form.has(name) ? form.number(name, 1, PENCE_MAX) : null;
  }

  private static List<String> expand(FormParameters form, String longest) {
    List<String> paths = form.list("expand");
    for (String path : paths) {
      if (!(longest + ".").startsWith(path + ".")) {
        throw StripeApiException.invalid(null, "This property cannot be expanded (" + path + ").");
      }
    }
    return paths.stream().map(String::intern).toList();
  }

  private static String url(FormParameters form, String name) {
    String text = form.text(name);
    try {
      URI url = new URI(text);
      if (url.getHost() != null && String.valueOf(url.getScheme()).matches("https?")) {
        return text;
      }
    } catch (URISyntaxException e) {
      // Refused below, like any other text that is not a URL.
    }
    throw StripeApiException.invalid("url_invalid", "Not a valid URL: " + name);
  }
}
