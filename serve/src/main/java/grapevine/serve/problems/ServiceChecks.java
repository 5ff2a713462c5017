package grapevine.serve.problems;

import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.region.Translator;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.RetryTimer;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.connections.OutsideServices;
import grapevine.replica.connections.TestCheckout;
import grapevine.replica.mail.SmtpSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Tries the mail server and Stripe without sending or charging anything: after a start, after a
 * change, after a real call has failed, and otherwise once an hour. Only a {@link MailRefusal} is
 * tested with an email. One thread calls {@link #look}; any may read the problems.
 */
final class ServiceChecks {
  private static final Duration HEALTHY_PAUSE = Duration.ofHours(1);

  private final OutsideServices services;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final String machine;
  private final Check mail;
  private final Check stripe;
  private final MailRefusal mailRefusal;
  private volatile boolean paysWithTestKey;

  private final class Check {
    private final RetryTimer retry = new RetryTimer(Duration.ofSeconds(20), Duration.ofMinutes(10));
    private List<?> settings = List.of();
    private long triedNanos;
    private volatile Optional<Phrase> failure = Optional.empty();

    boolean hasChanged(List<?> now) {
      return !now.equals(settings);
    }

    void look(List<?> now, boolean isSuspect, Supplier<Optional<Phrase>> attempt) {
      boolean isDue =
          failure.isPresent()
              ? retry.isDue(clock.nanos())
              : isSuspect || clock.nanos() - triedNanos > HEALTHY_PAUSE.toNanos();
      if (hasChanged(now) || isDue) {
        settings = now;
        triedNanos = clock.nanos();
        failure = attempt.get();
        failure.ifPresentOrElse(any -> retry.failed(clock.nanos()), retry::reset);
      }
    }
  }

  ServiceChecks(
      OutsideServices services, CommittedStateSource states, HostClock clock, String machine) {
    this.services = services;
    this.states = states;
    this.clock = clock;
    this.machine = machine;
    mail = new Check();
    stripe = new Check();
    mailRefusal = new MailRefusal(clock);
  }

  void look() {
    Settings settings = states.newest(state -> new FactReader(state, false).settings());
    Connections connections = states.newest(Connections::in);
    lookAtMail(Arrays.asList(settings.mailFrom(), connections.mailServer()), settings);
    lookAtStripe(settings, connections.stripeRevision());
  }

  void lookAtStripe(Settings settings, long keyRevision) {
    boolean isPaying = Boolean.TRUE.equals(settings.onlinePayments());
    paysWithTestKey =
        isPaying
            && services.payments(states).filter(it -> it.mode() == StripeMode.TEST).isPresent();
    boolean isSuspect = services.takePaymentFailure();
    stripe.look(
        List.of(isPaying, keyRevision),
        isSuspect,
        () ->
            isPaying
                ? askStripe(settings, isSuspect || stripe.failure.isPresent())
                : Optional.empty());
  }

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    mail.failure
        .or(mailRefusal::note)
        .ifPresent(
            cause ->
                found.add(
                    Problem.Code.MAIL_FAILING.serious(
                        Phrase.of("{{machine}} cannot send email.", Map.of("machine", machine))
                            .then(cause),
                        "Check the mail server in the office, under Settings, Email, and send a test email.")));
    stripe.failure.ifPresent(
        cause ->
            found.add(
                Problem.Code.STRIPE_FAILING.serious(
                    Phrase.of(
                            "{{machine}} cannot take online payments.", Map.of("machine", machine))
                        .then(cause),
                    "Test the connection in the office, under Settings, Stripe.")));
    if (paysWithTestKey) {
      found.add(
          Problem.Code.STRIPE_TEST_MODE
              .serious(
                  "Customers cannot pay online, because Stripe is in test mode.",
                  "Paste your live key in the office, under Settings, Stripe, or put it into your key file.")
              .asWarning());
    }
    return found;
  }

  private void lookAtMail(List<?> chosen, Settings settings) {
    Optional<MailSender.Outcome> last = services.takeLastMail();
    mailRefusal.look(last);
    if (mail.hasChanged(chosen) || !settings.sendsMail()) {
      mailRefusal.forget();
    }
    boolean isSuspect =
        last.filter(outcome -> outcome.ending() != MailSender.Status.TAKEN).isPresent();
    mail.look(
        chosen,
        isSuspect,
        () -> settings.sendsMail() ? logIn(settings.mailFrom()) : Optional.empty());
    if (mail.failure.isPresent()) {
      // The failed login explains the refusal, and the next good one ends both.
      mailRefusal.forget();
    } else if (settings.sendsMail()) {
      mailRefusal.testIfDue(() -> services.mail(states).send(testMail(settings)));
    }
  }

  /** It goes to the shop's own address. It is a whole email, as some servers refuse only then. */
  private Mail testMail(Settings settings) {
    Translator translator = new Translator(settings.region(), Language.of(settings.region()));
    return new Mail(
        "check_" + UUID.randomUUID(),
        clock.millis(),
        settings.mailFrom(),
        "Grapevine",
        settings.mailFrom(),
        null,
        translator.text("A test of the mail server"),
        translator.text(
            "The mail server had refused an email from {{machine}}, so Grapevine sent this test to the shop's own address. The server has accepted it.",
            Map.of("machine", machine)),
        null,
        translator.language().tag());
  }

  private Optional<Phrase> logIn(String from) {
    Mail unsent =
        new Mail("check", clock.millis(), from, "Grapevine", from, null, "Check", "", null, "en");
    MailSender sender = services.mail(states);
    // The other senders only say what is missing.
    MailSender.Outcome outcome =
        sender instanceof SmtpSender server ? server.logIn(unsent) : sender.send(unsent);
    return outcome.ending() == MailSender.Status.TAKEN
        ? Optional.empty()
        : Optional.of(outcome.phrase());
  }

  /**
   * @param isSuspect then it also opens a payment page, which Stripe can refuse to a valid key
   */
  private Optional<Phrase> askStripe(Settings settings, boolean isSuspect) {
    Optional<PaymentProvider> provider = services.payments(states);
    if (provider.isEmpty()) {
      return Optional.of(Phrase.of("It has no Stripe key that it can use."));
    }
    try {
      provider.get().list("", ProviderListPage.Kind.DISPUTES, clock.millis(), null);
      return isSuspect && settings.business() == Settings.Business.ONE_RESTAURANT
          ? new TestCheckout(provider.get(), settings, clock.millis()).failureIn("")
          : Optional.empty();
    } catch (PaymentProvider.Failure e) {
      return Optional.of(e.phrase());
    }
  }
}
