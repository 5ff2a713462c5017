package grapevine.stripe;

import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.Charge;
import com.stripe.model.Dispute;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeCollection;
import com.stripe.model.checkout.Session;
import com.stripe.net.ApiResource;
import com.stripe.net.RequestOptions;
import com.stripe.param.DisputeListParams;
import com.stripe.param.PaymentIntentCancelParams;
import com.stripe.param.PaymentIntentCaptureParams;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.CustomText;
import com.stripe.param.checkout.SessionCreateParams.LineItem;
import com.stripe.param.checkout.SessionCreateParams.PaymentIntentData;
import com.stripe.param.checkout.SessionExpireParams;
import com.stripe.param.checkout.SessionRetrieveParams;
import com.stripe.service.V1Services;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Takes payments through Stripe's hosted Checkout, by placing a hold on the card and capturing it
 * later. {@link LocalMethods} charge at once instead. In a marketplace, each call names the
 * restaurant's account (Connect's direct charges). Each method makes one call to Stripe, unless the
 * payment is disputed or has more than ten refunds. The Stripe library's retries are turned off,
 * because the outbox retries failed calls.
 */
public final class StripeProvider implements PaymentProvider {
  /** A try reads, settles, refunds and may read again. That fits in the outbox's minute. */
  private static final Duration CALL_MAX = Duration.ofSeconds(10);

  private static final String REFUNDS = "latest_charge.refunds";
  private static final String MANAGED_PAYMENTS = "managed_payments";
  private static final String INTENT_AND_REFUNDS = "payment_intent." + REFUNDS;
  private static final long PAGE = ProviderListPage.LINES_MAX;

  private final V1Services stripe;
  private final StripeCredentials access;
  private final String cluster;

  private interface StripeCalls<T> {
    T make() throws StripeException, Failure;
  }

  /**
   * @param cluster tells our payments and keys from those of other clusters in the same account
   */
  public StripeProvider(StripeCredentials access, String cluster) {
    this(access, cluster, CALL_MAX);
  }

  StripeProvider(StripeCredentials access, String cluster, Duration callMax) {
    this.cluster = cluster;

    this.access = access;
    stripe = StripeHttpClient.services(access, callMax);
  }

  /** The library inspects hundreds of its classes before it reads the first answer. */
  @Override
  public void warmUp() {
    // It reads answers with this instance, and not with its public GSON.
    ApiResource.INTERNAL_GSON.getAdapter(Session.class);
    ApiResource.INTERNAL_GSON.getAdapter(PaymentIntent.class);
    ApiResource.INTERNAL_GSON.getAdapter(Charge.class);
    SessionCreateParams.builder().build().toMap();
  }

  @Override
  public StripeMode mode() {
    return StripeMode.of(access.isLive());
  }

  @Override
  public ProviderStatus open(CheckoutParameters checkout, String key) throws Failure {
    return call(() -> statement(checkout, create(checkout, key)));
  }

  /**
   * Some new accounts make Stripe the seller by default, and then refuse our session unless it opts
   * out. Stripe documents the parameter only for later API versions than the library's, so a
   * session is created without it if Stripe calls it unknown.
   */
  private Session create(CheckoutParameters checkout, String key) throws StripeException {
    SessionCreateParams optingOut =
        session(checkout).putExtraParam(MANAGED_PAYMENTS, Map.of("enabled", false)).build();
    try {
      return stripe.checkout().sessions().create(optingOut, write(checkout, key));
    } catch (InvalidRequestException refusal) {
      if (!Objects.toString(refusal.getMessage(), "")
          .contains("unknown parameter: " + MANAGED_PAYMENTS)) {
        throw refusal;
      }
      // Other parameters need another key, or a repeated call would conflict with this one.
      RequestOptions options = write(checkout, key + "/unmanaged");
      return stripe.checkout().sessions().create(session(checkout).build(), options);
    }
  }

  @Override
  public ProviderStatus read(CheckoutParameters checkout, String checkoutId) throws Failure {
    SessionRetrieveParams all =
        SessionRetrieveParams.builder().addExpand(INTENT_AND_REFUNDS).build();
    RequestOptions options = in(checkout.account()).build();
    return call(
        () -> statement(checkout, stripe.checkout().sessions().retrieve(checkoutId, all, options)));
  }

  @Override
  public ProviderStatus release(CheckoutParameters checkout, ProviderStatus openOrHeld, String key)
      throws Failure {
    String id = openOrHeld.checkoutId();
    RequestOptions options = write(checkout, key);
    if (openOrHeld.stage() == Stage.OPEN) {
      return call(() -> close(checkout, openOrHeld, options));
    }
    PaymentIntentCancelParams none = PaymentIntentCancelParams.builder().build();
    return call(
        () ->
            statement(
                checkout,
                id,
                stripe.paymentIntents().cancel(openOrHeld.paymentId(), none, options)));
  }

  private ProviderStatus close(
      CheckoutParameters checkout, ProviderStatus open, RequestOptions options)
      throws StripeException, Failure {
    SessionExpireParams.Builder expiry = SessionExpireParams.builder();
    if (hasLocalMethods(checkout)) {
      if (open.url() == null) {
        // The page is closed, and only the customer's bank can end the payment.
        return open;
      }
      expiry.addExpand(INTENT_AND_REFUNDS);
    }
    return statement(
        checkout, stripe.checkout().sessions().expire(open.checkoutId(), expiry.build(), options));
  }

  @Override
  public ProviderStatus take(
      CheckoutParameters checkout, ProviderStatus held, long pence, String key) throws Failure {
    PaymentIntentCaptureParams capture =
        PaymentIntentCaptureParams.builder()
            .setAmountToCapture(StripeConversions.amount(checkout, pence))
            .addExpand(REFUNDS)
            .build();
    return call(
        () ->
            statement(
                checkout,
                held.checkoutId(),
                stripe.paymentIntents().capture(held.paymentId(), capture, write(checkout, key))));
  }

  @Override
  public ProviderStatus refund(
      CheckoutParameters checkout, ProviderStatus taken, Refund refund, String key) throws Failure {
    RefundCreateParams wanted =
        RefundCreateParams.builder()
            .setPaymentIntent(taken.paymentId())
            .setAmount(StripeConversions.amount(checkout, refund.pence()))
            .putAllMetadata(metadata(checkout))
            .putMetadata(MetadataKeys.REFUND, refund.id())
            .addExpand(INTENT_AND_REFUNDS)
            .build();
    return call(
        () ->
            statement(
                checkout,
                taken.checkoutId(),
                stripe.refunds().create(wanted, write(checkout, key)).getPaymentIntentObject()));
  }

  @Override
  public ProviderListPage list(
      String account, ProviderListPage.Kind what, long sinceMillis, String after) throws Failure {
    RequestOptions options = in(account).build();
    long since = Math.max(0, sinceMillis / 1_000);
    return call(
        () ->
            switch (what) {
              case PAYMENTS -> payments(since, after, options);
              case REFUNDS -> refunds(since, after, options);
              case DISPUTES -> disputes(since, after, options);
            });
  }

  private ProviderListPage payments(long since, String after, RequestOptions options)
      throws StripeException {
    PaymentIntentListParams page =
        PaymentIntentListParams.builder()
            .setCreated(PaymentIntentListParams.Created.builder().setGte(since).build())
            .setLimit(PAGE)
            .setStartingAfter(after)
            .build();
    return extract(stripe.paymentIntents().list(page, options), intent -> line(intent, null, null));
  }

  private ProviderListPage refunds(long since, String after, RequestOptions options)
      throws StripeException {
    RefundListParams page =
        RefundListParams.builder()
            .setCreated(RefundListParams.Created.builder().setGte(since).build())
            .setLimit(PAGE)
            .setStartingAfter(after)
            .addExpand("data.payment_intent")
            .build();
    return extract(
        stripe.refunds().list(page, options),
        refund -> line(refund.getPaymentIntentObject(), StripeConversions.refunded(refund), null));
  }

  private ProviderListPage disputes(long since, String after, RequestOptions options)
      throws StripeException {
    DisputeListParams page =
        DisputeListParams.builder()
            .setCreated(DisputeListParams.Created.builder().setGte(since).build())
            .setLimit(PAGE)
            .setStartingAfter(after)
            .addExpand("data.payment_intent")
            .build();
    return extract(
        stripe.disputes().list(page, options),
        dispute ->
            line(dispute.getPaymentIntentObject(), null, StripeConversions.dispute(dispute)));
  }

  private static <T extends HasId> ProviderListPage extract(
      StripeCollection<T> page, Function<T, ProviderListPage.Line> line) {
    List<T> all = page.getData();
    return new ProviderListPage(
        all.stream().map(line).filter(Objects::nonNull).toList(),
        page.getHasMore() ? all.get(all.size() - 1).getId() : null);
  }

  /** Null if the payment is not this cluster's. Payments of other programs may have no intent. */
  private ProviderListPage.Line line(
      PaymentIntent intent, ProviderStatus.Refunded refund, ProviderStatus.Dispute dispute) {
    Map<String, String> metadata = intent == null ? null : intent.getMetadata();
    String orderId = StripeConversions.value(metadata, MetadataKeys.ORDER);
    if (orderId == null
        || !cluster.equals(StripeConversions.value(metadata, MetadataKeys.CLUSTER))) {
      return null;
    }
    return new ProviderListPage.Line(
        orderId,
        intent.getId(),
        StripeConversions.stage(intent),
        StripeConversions.pence(intent),
        refund,
        dispute);
  }

  /** It has no {@code expires_at}: that would differ between two tries with the same key. */
  private SessionCreateParams.Builder session(CheckoutParameters checkout) {
    LineItem.PriceData price =
        LineItem.PriceData.builder()
            .setCurrency(checkout.currencyCode().toLowerCase(Locale.ROOT))
            .setUnitAmount(StripeConversions.amount(checkout, checkout.pence()))
            .setProductData(
                LineItem.PriceData.ProductData.builder().setName(checkout.title()).build())
            .build();
    SessionCreateParams.Builder session = SessionCreateParams.builder();
    PaymentIntentData.Builder intent = PaymentIntentData.builder();
    if (hasLocalMethods(checkout)) {
      LocalMethods.offerIn(session, checkout.payPal() != null);
    } else {
      // From API version 2026-09-30.endive on, this is allowed_payment_method_types.
      session.addPaymentMethodType(SessionCreateParams.PaymentMethodType.CARD);
      intent.setCaptureMethod(PaymentIntentData.CaptureMethod.MANUAL);
    }
    if (checkout.deadline() != null) {
      session.setCustomText(
          CustomText.builder()
              .setSubmit(CustomText.Submit.builder().setMessage(checkout.deadline()).build())
              .build());
    }
    return session
        .setLocale(locale(checkout.language()))
        .setMode(SessionCreateParams.Mode.PAYMENT)
        .addLineItem(LineItem.builder().setQuantity(1L).setPriceData(price).build())
        .setPaymentIntentData(
            intent.setDescription(checkout.title()).putAllMetadata(metadata(checkout)).build())
        .putAllMetadata(metadata(checkout))
        .setSuccessUrl(checkout.returnUrl())
        .setCancelUrl(checkout.returnUrl());
  }

  private static boolean hasLocalMethods(CheckoutParameters checkout) {
    return Boolean.TRUE.equals(checkout.localMethods());
  }

  /** Null lets Stripe follow the browser. */
  private static SessionCreateParams.Locale locale(String language) {
    return Arrays.stream(SessionCreateParams.Locale.values())
        .filter(locale -> locale.getValue().equals(language))
        .findFirst()
        .orElse(null);
  }

  private ProviderStatus statement(CheckoutParameters checkout, Session session) throws Failure {
    PaymentIntent intent = session.getPaymentIntentObject();
    if (intent != null && StripeConversions.stage(intent) != Stage.OPEN) {
      return statement(checkout, session.getId(), intent);
    }
    // A closed page does not stop a bank, and a payment that fails there cannot be tried again.
    boolean isReleased =
        (hasLocalMethods(checkout) && intent != null)
            ? (isClosed(session) && !StripeConversions.isUnderWay(intent))
            : session.getStatus().equals("expired");
    return new ProviderStatus(
        session.getId(),
        isReleased ? Stage.RELEASED : Stage.OPEN,
        isClosed(session) ? null : session.getUrl(),
        session.getPaymentIntent(),
        0,
        List.of(),
        null);
  }

  private static boolean isClosed(Session session) {
    return !session.getStatus().equals("open");
  }

  private ProviderStatus statement(
      CheckoutParameters checkout, String checkoutId, PaymentIntent intent) throws Failure {
    if (!intent.getCurrency().equalsIgnoreCase(checkout.currencyCode())) {
      throw new Failure("The payment at Stripe is not in " + checkout.currencyCode() + ".", false);
    }
    Stage stage = StripeConversions.stage(intent);
    if (stage != Stage.TAKEN) {
      return new ProviderStatus(checkoutId, stage, null, intent.getId(), 0, List.of(), null);
    }
    RequestOptions options = in(checkout.account()).build();
    try {
      ProviderStatus taken =
          ProviderStatus.taken(
              checkoutId,
              intent.getId(),
              StripeConversions.pence(intent),
              refundsOf(intent, options),
              disputesOf(intent, options));
      return hasLocalMethods(checkout) && !LocalMethods.wasHeld(intent.getLatestChargeObject())
          ? taken.withoutHold()
          : taken;
    } catch (StripeException e) {
      // The write before these calls was made, so it must not look refused.
      throw new Failure(StripeErrors.of(e).phrase(), false, false);
    }
  }

  /** The oldest first. A list that lacks one could cause a second refund, so it is all or none. */
  private List<ProviderStatus.Refunded> refundsOf(PaymentIntent intent, RequestOptions options)
      throws StripeException, Failure {
    StripeCollection<com.stripe.model.Refund> all = intent.getLatestChargeObject().getRefunds();
    if (all == null || all.getHasMore()) {
      RefundListParams page =
          RefundListParams.builder().setPaymentIntent(intent.getId()).setLimit(PAGE).build();
      all = stripe.refunds().list(page, options);
    }
    if (all.getHasMore()) {
      throw new Failure("The payment has more than " + PAGE + " refunds at Stripe.", false);
    }
    List<ProviderStatus.Refunded> refunds = new ArrayList<>();
    all.getData().forEach(refund -> refunds.add(StripeConversions.refunded(refund)));
    Collections.reverse(refunds);
    return refunds;
  }

  /** The oldest first. A payment seldom has more than one. */
  private List<ProviderStatus.Dispute> disputesOf(PaymentIntent intent, RequestOptions options)
      throws StripeException {
    if (!Boolean.TRUE.equals(intent.getLatestChargeObject().getDisputed())) {
      return List.of();
    }
    DisputeListParams page =
        DisputeListParams.builder().setPaymentIntent(intent.getId()).setLimit(PAGE).build();
    List<Dispute> all = new ArrayList<>(stripe.disputes().list(page, options).getData());
    Collections.reverse(all);
    return all.stream().map(StripeConversions::dispute).toList();
  }

  private Map<String, String> metadata(CheckoutParameters checkout) {
    return Map.of(MetadataKeys.CLUSTER, cluster, MetadataKeys.ORDER, checkout.orderId());
  }

  private RequestOptions write(CheckoutParameters checkout, String key) {
    return in(checkout.account()).setIdempotencyKey(cluster + "/" + key).build();
  }

  private RequestOptions.RequestOptionsBuilder in(String account) {
    return StripeHttpClient.options(access).setStripeAccount(account.isEmpty() ? null : account);
  }

  private static <T> T call(StripeCalls<T> calls) throws Failure {
    try {
      return calls.make();
    } catch (StripeException e) {
      throw StripeErrors.of(e);
    } catch (RuntimeException e) {
      // The library checks no answer: one that lacks a field ends like this.
      throw StripeErrors.unreadable(" (" + e.getClass().getSimpleName() + ")");
    }
  }
}
