package grapevine.frontend.http;

import grapevine.common.net.AddressRange;
import grapevine.frontend.tls.ServedCertificate;
import grapevine.stripe.StripeEvents;
import java.util.List;
import java.util.Optional;

/**
 * How clients reach the front end, and what everybody may do there.
 *
 * @param certificate for https; if empty, the port speaks only plain HTTP
 * @param proxies whose word about clients' addresses counts
 * @param isPlayground whether everybody may inject faults into replica managers that allow it
 * @param stripeEvents tells which requests come from Stripe
 */
public record Access(
    Optional<ServedCertificate> certificate,
    List<AddressRange> proxies,
    boolean isPlayground,
    StripeEvents stripeEvents) {
  /** Plain HTTP, without trusted proxies. */
  public static final Access PLAIN = new Access(Optional.empty(), List.of());

  public Access {
    proxies = List.copyOf(proxies);
  }

  /** For business: only operators may inject faults. */
  public Access(Optional<ServedCertificate> certificate, List<AddressRange> proxies) {
    this(certificate, proxies, false, StripeEvents.NONE);
  }

  public String scheme() {
    return certificate.isPresent() ? "https" : "http";
  }
}
