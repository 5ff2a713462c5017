package grapevine.serve.https;

import grapevine.common.Base64Url;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.KeyPurpose;
import grapevine.common.tls.DerivedKeyPairs;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.exception.AcmeUnauthorizedException;
import org.shredzone.acme4j.toolbox.JoseUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders certificates with the HTTP-01 challenge. The account's key is derived from the cluster
 * key, and the answer to a challenge depends only on that key and the challenge's token (RFC 8555,
 * section 8.1). So every machine can answer, without knowing which one has ordered.
 */
public final class AcmeAuthority implements PublicAuthority {
  public static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

  private static final Logger LOG = LoggerFactory.getLogger(AcmeAuthority.class);
  private static final Duration STEP_MAX = Duration.ofSeconds(90);

  private final URI directory;
  private final KeyPair account;
  private volatile Optional<URI> terms = Optional.empty();

  public AcmeAuthority(URI directory, ClusterKey key) {
    this.directory = directory;
    this.account = DerivedKeyPairs.of(key.keyFor(KeyPurpose.ACME_ACCOUNT).mac("key pair"));
  }

  /** What follows the token and a dot in the answer to every challenge. It is no secret. */
  public String thumbprint() {
    return Base64Url.encode(JoseUtils.thumbprint(account.getPublic()));
  }

  @Override
  public Optional<URI> terms() {
    return terms;
  }

  @Override
  public Optional<Instant> renewalTime(SiteCertificate certificate) {
    X509Certificate leaf = certificate.chain().get(0);
    try {
      Session session = new Session(directory);
      Optional<URL> resource = session.resourceUrlOptional(Resource.RENEWAL_INFO);
      if (resource.isEmpty()) {
        return Optional.empty();
      }
      // The request is not signed, so any address will do for the account.
      RenewalInfo info = session.login(resource.get(), account).bindRenewalInfo(leaf);
      Instant start = info.getSuggestedWindowStart();
      long seconds = Duration.between(start, info.getSuggestedWindowEnd()).toSeconds();
      // RFC 9773 asks for a random time in the window. This one is the same on all machines.
      BigInteger offset = leaf.getSerialNumber().mod(BigInteger.valueOf(Math.max(1, seconds)));
      return Optional.of(start.plusSeconds(offset.longValueExact()));
    } catch (AcmeException | AcmeProtocolException | AcmeLazyLoadingException e) {
      LOG.info("{} has not said when to renew: {}", directory.getHost(), e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public SiteCertificate order(String host, Optional<SiteCertificate> replaced)
      throws OrderFailed, InterruptedException {
    try {
      return issue(host, replaced);
    } catch (AcmeLazyLoadingException e) {
      throw failed(Objects.requireNonNullElse(e.getCause(), e));
    } catch (AcmeException | AcmeProtocolException e) {
      throw failed(e);
    }
  }

  private SiteCertificate issue(String host, Optional<SiteCertificate> replaced)
      throws AcmeException, OrderFailed, InterruptedException {
    Session session = new Session(directory);
    terms = session.getMetadata().getTermsOfService();
    terms.ifPresent(
        url -> LOG.info("ordering a certificate for {} accepts the terms {}", host, url));
    // The authority returns the existing account for a key that it knows.
    Account ours = new AccountBuilder().agreeToTermsOfService().useKeyPair(account).create(session);
    boolean takesReplaced = session.resourceUrlOptional(Resource.RENEWAL_INFO).isPresent();
    Order order = newOrder(ours, host, replaced.filter(old -> takesReplaced));
    for (Authorization authorization : order.getAuthorizations()) {
      if (authorization.getStatus() != Status.VALID) {
        prove(authorization);
      }
    }
    order.waitUntilReady(STEP_MAX);
    KeyPair pair = newKeyPair();
    order.execute(pair);
    if (order.waitForCompletion(STEP_MAX) != Status.VALID) {
      throw refused("refused the order", order.getError());
    }
    return new SiteCertificate(pair.getPrivate(), order.getCertificate().getCertificateChain());
  }

  /** Naming the certificate that it replaces exempts an order from the rate limits. */
  private static Order newOrder(Account ours, String host, Optional<SiteCertificate> replaced)
      throws AcmeException {
    if (replaced.isPresent()) {
      try {
        return ours.newOrder().domain(host).replaces(replaced.get().chain().get(0)).create();
      } catch (AcmeRateLimitedException e) {
        throw e;
      } catch (AcmeServerException | AcmeProtocolException e) {
        // Another machine has replaced it, or it came from another account or authority.
        LOG.debug("ordering {} as a new certificate", host, e);
      }
    }
    return ours.newOrder().domain(host).create();
  }

  private void prove(Authorization authorization)
      throws AcmeException, OrderFailed, InterruptedException {
    Http01Challenge challenge =
        authorization
            .findChallenge(Http01Challenge.class)
            .orElseThrow(() -> failed("does not offer the HTTP-01 challenge", Remedy.OTHER));
    if (challenge.getStatus() == Status.PENDING) {
      challenge.trigger();
    }
    if (challenge.waitForCompletion(STEP_MAX) != Status.VALID) {
      throw refused("could not check the name", challenge.getError());
    }
  }

  private OrderFailed failed(Throwable error) {
    if (error instanceof AcmeRateLimitedException limited) {
      return new OrderFailed(
          name() + " has limited the rate of orders: " + limited.getMessage(),
          Remedy.LIMIT,
          limited.getRetryAfter().orElse(Instant.EPOCH));
    }
    if (error instanceof AcmeNetworkException) {
      Throwable cause = error.getCause();
      return failed(
          cause instanceof SSLException
              ? "cannot be reached securely (" + cause.getMessage() + ")"
              : "does not answer (" + cause + ")",
          Remedy.CONNECTION);
    }
    // Outside a challenge, "unauthorized" is about the account.
    return error instanceof AcmeServerException refusal
            && !(error instanceof AcmeUnauthorizedException)
        ? refused("refused the order", Optional.of(refusal.getProblem()))
        : failed("refused the order: " + error.getMessage(), Remedy.OTHER);
  }

  private OrderFailed refused(String what, Optional<Problem> problem) {
    return failed(
        what + ": " + problem.map(Problem::toString).orElse("it gave no reason"),
        problem.map(AcmeAuthority::remedyFor).orElse(Remedy.OTHER));
  }

  /** The types are those of RFC 8555, section 6.7. */
  private static Remedy remedyFor(Problem problem) {
    return switch (problem.getType().toString().replace("urn:ietf:params:acme:error:", "")) {
      case "connection" -> Remedy.FIREWALL;
      case "unauthorized", "incorrectResponse", "tls" -> Remedy.RECORDS;
      case "dns" -> Remedy.DNS;
      case "caa" -> Remedy.CAA;
      default -> Remedy.OTHER;
    };
  }

  private OrderFailed failed(String what, Remedy remedy) {
    return new OrderFailed(name() + " " + what, remedy, Instant.EPOCH);
  }

  private String name() {
    return "The certificate authority " + directory.getHost();
  }

  private static KeyPair newKeyPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has the curve P-256", e);
    }
  }
}
