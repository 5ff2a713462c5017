package grapevine.serve.https;

import java.net.URI;
import java.time.Instant;
import java.util.Optional;

/** The certificate authority that browsers trust. One thread orders from it. */
public interface PublicAuthority {
  /** The message names the cause, in words for the operator. */
  final class OrderFailed extends Exception {
    private static final long serialVersionUID = 1;

    private final Remedy remedy;
    private final Instant retryAfter;

    /**
     * @param retryAfter the authority wants no order before this time, which may be past
     */
    OrderFailed(String message, Remedy remedy, Instant retryAfter) {
      super(message);
      this.remedy = remedy;
      this.retryAfter = retryAfter;
    }

    Remedy remedy() {
      return remedy;
    }

    Instant retryAfter() {
      return retryAfter;
    }
  }

  /** Blocks until the authority has checked the host, which takes seconds. */
  SiteCertificate order(String host, Optional<SiteCertificate> replaced)
      throws OrderFailed, InterruptedException;

  /** When it wants the certificate renewed. Empty if it does not say, or does not answer. */
  Optional<Instant> renewalTime(SiteCertificate certificate);

  /** Its terms of service, if an order has met any. Any thread may call this. */
  Optional<URI> terms();
}
