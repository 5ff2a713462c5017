package grapevine.replica.connections;

import grapevine.common.security.ClusterKey;
import grapevine.common.security.SecretBox;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.mail.SmtpSender;
import grapevine.replica.mail.SmtpServerSettings;
import grapevine.stripe.StripeCredentials;
import grapevine.stripe.StripeProvider;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the mail server and the payment provider for each attempt, so that a change in the office
 * needs no restart. What the replica manager was started with wins. Thread-safe.
 */
public final class OutsideServices {
  private static final Logger LOG = LoggerFactory.getLogger(OutsideServices.class);
  private static final MailSender UNREADABLE =
      mail ->
          new MailSender.Outcome(
              MailSender.Status.NOT_NOW,
              "The mail password was stored with another cluster key. Enter it again in the office, under Settings, Email.");

  private final SecretBox box;
  private final String clusterId;
  private final Optional<MailSender> givenMail;
  private final Optional<PaymentProvider> givenPayments;
  private final Optional<String> standInUrl;

  private final AtomicReference<MailSender.@Nullable Outcome> lastMail = new AtomicReference<>();
  private final AtomicBoolean hasPaymentFailed = new AtomicBoolean();

  private volatile BooleanSupplier permission = () -> true;

  // A provider keeps its connections open, so it is made once for each key.
  private SecretBox.@Nullable Sealed providerKey;
  private Optional<PaymentProvider> provider = Optional.empty();

  public OutsideServices(
      ClusterKey key,
      Optional<MailSender> givenMail,
      Optional<PaymentProvider> givenPayments,
      Optional<String> standInUrl) {
    box = key.secretBox();
    clusterId = key.clusterId();
    this.givenMail = givenMail;
    this.givenPayments = givenPayments;
    this.standInUrl = standInUrl;
  }

  public ConnectionOptions options() {
    return new ConnectionOptions(
        givenMail.isPresent(), givenPayments.isPresent(), standInUrl.isPresent());
  }

  /** A machine of {@code serve} calls nobody while another may have replaced it. */
  public void callOnlyIf(BooleanSupplier condition) {
    permission = condition;
  }

  /** Every job asks this before it calls Stripe, a provider or a receiver of messages. */
  public boolean mayCall() {
    return permission.getAsBoolean();
  }

  public MailSender mail(CommittedStateSource states) {
    return givenMail.orElseGet(() -> senderOf(states.newest(Connections::in).mailServer()));
  }

  /** Sends through {@link #mail}, and notes the outcome for {@link #takeLastMail}. */
  public MailSender.Outcome send(Mail mail, CommittedStateSource states) {
    MailSender.Outcome outcome = mail(states).send(mail);
    lastMail.set(outcome);
    return outcome;
  }

  /** The outcome of the newest email since the last call. */
  public Optional<MailSender.Outcome> takeLastMail() {
    return Optional.ofNullable(lastMail.getAndSet(null));
  }

  public void paymentFailed() {
    hasPaymentFailed.set(true);
  }

  /** Whether a call for a payment has failed since the last call. */
  public boolean takePaymentFailure() {
    return hasPaymentFailed.getAndSet(false);
  }

  /** Empty if this replica manager has no key that it can use. */
  public Optional<PaymentProvider> payments(CommittedStateSource states) {
    return givenPayments.or(
        () ->
            Optional.ofNullable(states.newest(Connections::in).stripe())
                .flatMap(stripe -> providerOf(stripe.key())));
  }

  /**
   * @throws IllegalArgumentException if the key cannot be used here; the message is for people
   */
  StripeCredentials credentials(SecretBox.Sealed key) {
    String opened =
        box.open(StripeConnection.KEY_PURPOSE, key)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the key was stored with another cluster key, so paste it again"));
    return new StripeCredentials(opened, standInUrl.orElse(null));
  }

  private MailSender senderOf(@Nullable MailServer server) {
    if (server == null) {
      return MailSender.NONE;
    }
    String password = null;
    if (server.password() != null) {
      password =
          box.open(MailServer.passwordPurpose(server.host()), server.password()).orElse(null);
      if (password == null) {
        return UNREADABLE;
      }
    }
    return new SmtpSender(
        new SmtpServerSettings(
            server.encryption(), server.host(), server.port(), server.user(), password));
  }

  private synchronized Optional<PaymentProvider> providerOf(SecretBox.Sealed key) {
    if (!key.equals(providerKey)) {
      providerKey = key;
      try {
        provider = Optional.of(new StripeProvider(credentials(key), clusterId));
      } catch (IllegalArgumentException e) {
        provider = Optional.empty();
        LOG.warn("the Stripe key from the office is not used: {}", e.getMessage());
      }
    }
    return provider;
  }
}
