package grapevine.simulator.upkeep;

import grapevine.common.upkeep.CertificateRenewal.Lifetime;
import grapevine.simulator.check.InvariantViolated;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A certificate authority with two limits that Let's Encrypt sets for one name. Like there, they
 * are token buckets. Reaching one is a violation.
 */
@NullMarked
final class SimulatedAuthority {
  private static final int CERTIFICATES_MAX = 5;
  private static final long CERTIFICATE_REFILL = Duration.ofHours(34).toMillis();
  private static final int FAILURES_MAX = 1_152;
  private static final long FAILURE_REFILL = Duration.ofDays(1).toMillis();
  private static final long BACKDATING = Duration.ofHours(1).toMillis();

  private long lifetime = Duration.ofDays(90).toMillis();
  private long certificatesRefilledAt;
  private long failuresRefilledAt;
  private long revokedAt;

  Lifetime issue(long now) {
    certificatesRefilledAt = Math.max(certificatesRefilledAt, now) + CERTIFICATE_REFILL;
    if (certificatesRefilledAt - now > CERTIFICATES_MAX * CERTIFICATE_REFILL) {
      throw new InvariantViolated(
          "certificate-limits", "too many certificates in a week, at " + Instant.ofEpochMilli(now));
    }
    failuresRefilledAt = 0;
    return new Lifetime(now - BACKDATING, now - BACKDATING + lifetime);
  }

  boolean hasJustIssuedSeveral(long now) {
    return certificatesRefilledAt - now > CERTIFICATE_REFILL;
  }

  void failCheck(long now) {
    failuresRefilledAt = Math.max(failuresRefilledAt, now) + FAILURE_REFILL;
    if (failuresRefilledAt - now > FAILURES_MAX * FAILURE_REFILL) {
      throw new InvariantViolated(
          "certificate-limits", "too many failed checks in a row, at " + Instant.ofEpochMilli(now));
    }
  }

  void setLifetime(long millis) {
    lifetime = millis;
  }

  long revokedAt() {
    return revokedAt;
  }

  void revokeAll(long now) {
    revokedAt = now;
  }

  /** When the certificate should be replaced. */
  long renewalOf(Lifetime certificate) {
    long usual =
        certificate.endMillis() - (certificate.endMillis() - certificate.startMillis()) / 3;
    return certificate.startMillis() + BACKDATING < revokedAt ? Math.min(usual, revokedAt) : usual;
  }
}
