package grapevine.stripe;

import com.stripe.Stripe;
import com.stripe.exception.StripeException;
import com.stripe.model.Account;
import com.stripe.model.WebhookEndpoint;
import com.stripe.net.RequestOptions;
import com.stripe.param.DisputeListParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.WebhookEndpointCreateParams;
import com.stripe.param.WebhookEndpointListParams;
import com.stripe.param.WebhookEndpointUpdateParams;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.service.V1Services;
import grapevine.common.region.Phrase;
import grapevine.ordering.payments.PaymentProvider.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls that connect a cluster to the account of a key: they check the key, and manage the
 * cluster's webhook endpoints. An operator waits for them, and reads their failures.
 */
@NullMarked
public final class StripeAccount {
  private static final Duration CALL_MAX = Duration.ofSeconds(8);
  private static final Pattern ACCOUNT_ID = Pattern.compile("acct_\\w+");
  private static final String WEBHOOKS = "Webhook Endpoints (write)";

  /** Stripe allows an account 16 endpoints, so one page has them all. */
  private static final long PAGE = 100;

  private final V1Services stripe;
  private final StripeCredentials access;
  private final RequestOptions options;
  private final String cluster;

  /** A part is null if Stripe does not tell it to this key. */
  public record Identity(@Nullable String id, @Nullable String name) {}

  /**
   * A webhook endpoint that a Grapevine cluster has made.
   *
   * @param isOurs false if it was made with another cluster key
   * @param isIntact false if somebody has disabled it, or has changed its events
   */
  public record Endpoint(String id, String url, boolean isOurs, boolean isIntact) {}

  /** Stripe tells an endpoint's signing secret only once. */
  public record NewEndpoint(String id, String secret) {
    @Override
    public String toString() {
      return id;
    }
  }

  private interface Call<T> {
    T make() throws StripeException;
  }

  public StripeAccount(StripeCredentials access, String cluster) {
    this.access = access;
    this.cluster = cluster;
    stripe = StripeHttpClient.services(access, CALL_MAX);
    options = StripeHttpClient.options(access).build();
  }

  /** Fails unless Stripe accepts the key, and the key may do all that payments need. */
  public Identity check() throws Failure {
    Identity identity = call("the account (read)", this::identity);
    List<String> missing = access.isRestricted() ? missingPermissions() : List.of();
    if (!missing.isEmpty()) {
      throw lacking(String.join(", ", missing));
    }
    return identity;
  }

  public List<Endpoint> endpoints() throws Failure {
    WebhookEndpointListParams all = WebhookEndpointListParams.builder().setLimit(PAGE).build();
    return call(
        WEBHOOKS,
        () ->
            stripe.webhookEndpoints().list(all, options).getData().stream()
                .filter(each -> clusterOf(each) != null)
                .map(
                    each ->
                        new Endpoint(
                            each.getId(),
                            each.getUrl(),
                            cluster.equals(clusterOf(each)),
                            each.getStatus().equals("enabled")
                                && each.getEnabledEvents().containsAll(StripeEvents.TYPES)))
                .toList());
  }

  /**
   * @param isConnect whether it hears connected accounts instead of the key's own
   */
  public NewEndpoint create(String url, boolean isConnect) throws Failure {
    WebhookEndpointCreateParams wanted =
        WebhookEndpointCreateParams.builder()
            .setUrl(url)
            .setConnect(isConnect)
            .setDescription("Made and managed by Grapevine")
            .putMetadata(MetadataKeys.CLUSTER, cluster)
            .putExtraParam("enabled_events", StripeEvents.TYPES)
            .putExtraParam("api_version", Stripe.API_VERSION)
            .build();
    return call(
        WEBHOOKS,
        () -> {
          WebhookEndpoint made = stripe.webhookEndpoints().create(wanted, options);
          return new NewEndpoint(
              Objects.requireNonNull(made.getId()), Objects.requireNonNull(made.getSecret()));
        });
  }

  /** The endpoint keeps its secret, so no event that waits at Stripe is lost. */
  public void mend(String id, String url) throws Failure {
    WebhookEndpointUpdateParams wanted =
        WebhookEndpointUpdateParams.builder()
            .setUrl(url)
            .setDisabled(false)
            .putExtraParam("enabled_events", StripeEvents.TYPES)
            .build();
    call(WEBHOOKS, () -> stripe.webhookEndpoints().update(id, wanted, options));
  }

  public void delete(String id) throws Failure {
    call(WEBHOOKS, () -> stripe.webhookEndpoints().delete(id, options));
  }

  private Identity identity() throws StripeException {
    try {
      Account account = stripe.accounts().retrieveCurrent(options);
      return new Identity(
          account.getId(),
          Optional.ofNullable(account.getSettings())
              .map(Account.Settings::getDashboard)
              .map(Account.Settings.Dashboard::getDisplayName)
              .orElse(null));
    } catch (StripeException e) {
      if (!hasStatus(e, 403)) {
        throw e;
      }
      // Most restricted keys may not read their account, but the refusal names it.
      Optional<MatchResult> named =
          ACCOUNT_ID.matcher(String.valueOf(e.getMessage())).results().findFirst();
      return new Identity(named.map(MatchResult::group).orElse(null), null);
    }
  }

  /** Stripe does not list a key's permissions. These writes are invalid, so they change nothing. */
  private List<String> missingPermissions() throws Failure {
    List<String> missing = new ArrayList<>();
    probe(
        "Checkout Sessions (write)",
        () -> stripe.checkout().sessions().create(SessionCreateParams.builder().build(), options),
        missing);
    probe(
        "PaymentIntents (write)",
        () -> stripe.paymentIntents().cancel("pi_none", options),
        missing);
    probe(
        "Charges and Refunds (write)",
        () -> stripe.refunds().create(RefundCreateParams.builder().build(), options),
        missing);
    probe(
        "Disputes (read)",
        () -> stripe.disputes().list(DisputeListParams.builder().setLimit(1L).build(), options),
        missing);
    return missing;
  }

  private static void probe(String permission, Call<?> call, List<String> missing) throws Failure {
    call(
        permission,
        () -> {
          try {
            call.make();
          } catch (StripeException e) {
            if (hasStatus(e, 403)) {
              missing.add(permission);
            } else if (!hasStatus(e, 400) && !hasStatus(e, 404)) {
              throw e;
            }
          }
          return missing;
        });
  }

  private static <T> T call(String permission, Call<T> call) throws Failure {
    try {
      return call.make();
    } catch (StripeException e) {
      if (hasStatus(e, 401)) {
        throw new Failure(
            "Stripe does not accept this key. It may be incomplete, expired or deleted. Copy it again from API keys in Stripe's dashboard.",
            true);
      }
      throw hasStatus(e, 403) ? lacking(permission) : StripeErrors.of(e);
    } catch (RuntimeException e) {
      throw StripeErrors.unreadable(" (" + e.getClass().getSimpleName() + ")");
    }
  }

  private static Failure lacking(String permissions) {
    return new Failure(
        Phrase.of(
            "This key lacks permissions: {{permissions}}. Add them to the key in Stripe's dashboard, or use the secret key.",
            Map.of("permissions", permissions)),
        true,
        false);
  }

  private static boolean hasStatus(StripeException e, int status) {
    return Objects.equals(e.getStatusCode(), status);
  }

  private static @Nullable String clusterOf(WebhookEndpoint endpoint) {
    return StripeConversions.value(endpoint.getMetadata(), MetadataKeys.CLUSTER);
  }
}
