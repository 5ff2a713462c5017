package grapevine.frontend;

import grapevine.common.net.AddressRange;
import grapevine.frontend.http.AccessSettings;
import grapevine.frontend.tls.ServerCertificates;
import grapevine.stripe.StripeEvents;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options of a front end that {@code grapevine frontend} and {@code grapevine serve} both take:
 * the trusted proxies, and Stripe's webhook secret.
 */
public final class AccessOptions {
  @Option(
      names = "--trusted-proxy",
      split = ",",
      paramLabel = "ADDRESS[/BITS]",
      description = {
        "proxies that are trusted to report clients' addresses in X-Forwarded-For or Forwarded.",
        "A proxy that writes only Forwarded must delete the clients' X-Forwarded-For"
      })
  private List<String> proxies = new ArrayList<>();

  @Option(
      names = "--stripe-webhook-secret-file",
      paramLabel = "FILE",
      description = {
        "signing secrets of Stripe's webhook, one a line.",
        "Without it, the secret that the office has stored is used"
      })
  private Path stripeSecrets;

  /** Throws an {@link IllegalArgumentException} whose message is for people. */
  public AccessSettings access(Optional<ServerCertificates> certificates, boolean isPlayground) {
    List<AddressRange> ranges = new ArrayList<>();
    for (String proxy : proxies) {
      try {
        ranges.add(AddressRange.parse(proxy));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("--trusted-proxy: " + e.getMessage(), e);
      }
    }
    StripeEvents events =
        stripeSecrets == null ? StripeEvents.NONE : StripeEvents.read(stripeSecrets);
    return new AccessSettings(certificates, ranges, isPlayground, events);
  }
}
