package grapevine.ordering.mail;

import grapevine.common.Placeholders;
import grapevine.common.region.Language;
import grapevine.common.region.Translator;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationReader;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.orders.Order;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes one attempt to send an email. An email about an order to an unconfirmed address needs an
 * extra attempt: the first attempt only submits {@link CheckMailRateLimit}, so that all members
 * share one rate limit.
 */
public record MailPerformer(MailSender sender, MailTokensAndHashes keys, boolean isDemo)
    implements ActionPerformer {
  /** The waits between the attempts. Together they are nearly eight hours. */
  static final List<Duration> WAITS =
      Stream.of("5S", "30S", "2M", "5M", "15M", "30M", "1H", "2H", "4H")
          .map(wait -> Duration.parse("PT" + wait))
          .toList();

  /** After a long stop or a restore, nobody wants the news of another day. */
  private static final long AGE_MILLIS_MAX = TimeUnit.HOURS.toMillis(12);

  /** How many changes of each kind, such as delays, an unconfirmed address hears of an order. */
  private static final int REPEATS_MAX = 5;

  private static final long GOSSIP_MILLIS_MAX = 60_000;
  private static final long LOOK_AGAIN_MILLIS = 3_000;

  /** It is stored, and {@link MailReader#droppedAsLate} looks for it. */
  static final String LATE =
      "Not sent: it was over twelve hours late, because of an outage, a restore or a wrong clock.";

  private static final String STALE = "Not sent: it is out of date, or the address was changed.";

  /**
   * The result of preparing a mail task: either an email to send, or an outcome that ends the task
   * without sending.
   */
  private record Draft(AttemptResult ending, Mail mail, HashedRecipient to) {
    static Draft unsent(AttemptResult ending) {
      return new Draft(ending, null, null);
    }

    static Draft dropped(String note) {
      return unsent(AttemptResult.givenUp(note));
    }
  }

  @Override
  public AttemptResult perform(Action action, CommittedStateSource states, long nowMillis) {
    BuiltInCatalogue catalogue = states.newest(BuiltInCatalogueSearch.of(isDemo)::in).catalogue();
    Draft draft = states.newest(state -> draft(action, MailReader.of(state, catalogue), nowMillis));
    if (draft.ending != null) {
      return draft.ending;
    }
    MailSender.Outcome outcome = sender.send(draft.mail);
    if (outcome.ending() == MailSender.Status.TAKEN) {
      return AttemptResult.done(outcome.note()).finding(keptBack(draft.to, null, nowMillis));
    }
    // An operator waits for the result of a test.
    boolean isLast =
        action.failures() >= WAITS.size()
            || AccountMailKind.in(action.task()).equals(Optional.of(AccountMailKind.TEST));
    if (outcome.ending() == MailSender.Status.NOT_NOW && !isLast) {
      return AttemptResult.failed(
          outcome.note(), nowMillis + WAITS.get(action.failures()).toMillis());
    }
    UnsentReason why =
        outcome.ending() == MailSender.Status.NO_MAILBOX
            ? UnsentReason.NO_MAILBOX
            : UnsentReason.NOT_DELIVERED;
    return AttemptResult.givenUp(outcome.note()).finding(keptBack(draft.to, why, nowMillis));
  }

  private Draft draft(Action action, MailReader reader, long nowMillis)
      throws CommittedState.Outdated {
    if (!reader.facts().settings().sendsMail()) {
      return Draft.dropped("Not sent: mail is switched off.");
    }
    Optional<AccountMailKind> kind = AccountMailKind.in(action.task());
    // A warning may be all that tells a person of a thief, so it is never too late.
    if (nowMillis - action.wantedAtMillis() > AGE_MILLIS_MAX
        && kind.filter(AccountMailKind::isWarning).isEmpty()) {
      return Draft.dropped(LATE);
    }
    return kind.isPresent()
        ? ofAccount(action, kind.get(), reader, nowMillis)
        : ofOrder(action, reader, nowMillis);
  }

  private Draft ofAccount(Action action, AccountMailKind kind, MailReader reader, long nowMillis)
      throws CommittedState.Outdated {
    FactReader facts = reader.facts();
    Recipient recipient = recipientOf(action, kind, facts);
    HashedRecipient to = recipient.email() == null ? null : recipient.addressee(keys);
    if (to == null || !to.hashes().address().equals(AccountMailKind.addressOf(action.task()))) {
      // The decision can reach this member before the gossip that has the address.
      return nowMillis - action.wantedAtMillis() < GOSSIP_MILLIS_MAX
          ? Draft.unsent(AttemptResult.later(nowMillis + LOOK_AGAIN_MILLIS))
          : Draft.dropped(STALE);
    }
    if (kind == AccountMailKind.RESET) {
      // A stop does not count here. Its reader would otherwise be locked out of the account.
      String linkId = OneTimeLink.idOf(keys.resetSecret(action.task().id()));
      if (OneTimeLink.<CommittedState.Outdated>usable(linkId, nowMillis, facts::find).isEmpty()) {
        return Draft.dropped(STALE);
      }
    } else if (kind.isStoppable() && isStopped(to, facts)) {
      return stopped(to, nowMillis);
    }
    Translator translator =
        Translator.of(facts.region(), AccountMailKind.languageOf(action.task()));
    MailComposer writer = new MailComposer(action, facts.settings(), recipient, keys, translator);
    return new Draft(null, writer.of(kind, reader.siteName(recipient.isConfirmed(keys))), to);
  }

  private Recipient recipientOf(Action action, AccountMailKind kind, FactReader facts)
      throws CommittedState.Outdated {
    String person = AccountMailKind.personOf(action.task());
    Recipient now = Recipient.read(person, facts);
    if (!kind.isWarning() || now.accountName() == null) {
      return now;
    }
    String address = AccountMailKind.addressOf(action.task());
    return new ContactReader(facts)
        .emailsReplacedSince(person, action.wantedAtMillis()).stream()
            .filter(old -> keys.hashes(old.email()).address().equals(address))
            .findFirst()
            .map(old -> new Recipient(old, now.accountName(), address, null))
            .orElse(now);
  }

  private Draft ofOrder(Action action, MailReader reader, long nowMillis)
      throws CommittedState.Outdated {
    FactReader facts = reader.facts();
    Notification notification = Notification.in(action.task());
    Optional<NotificationReader.Mail> due =
        new NotificationReader(new ContactReader(facts)).mail(notification);
    if (due.isEmpty()) {
      return Draft.dropped(STALE);
    }
    Recipient recipient = Recipient.read(notification.person(), facts);
    HashedRecipient to = recipient.addressee(keys);
    if (isStopped(to, facts)) {
      return stopped(to, nowMillis);
    }
    boolean isConfirmed = recipient.isConfirmed(keys);
    boolean isSurprise = notification.occasion() == NotificationType.SURPRISE;
    if (isSurprise || notification.occasion() == NotificationType.UNSEEN) {
      // The rate limit for unconfirmed addresses needs a majority, and the alert about an absent
      // kitchen must go without one.
      Order order = due.get().order();
      if (!isConfirmed && !reader.isOwnedByOperator(order.restaurantId())) {
        return Draft.dropped("Not sent: the owner has not confirmed their address.");
      }
      Translator translator = new Translator(facts.region(), Language.of(facts.region()));
      MailComposer writer = new MailComposer(action, facts.settings(), recipient, keys, translator);
      return new Draft(null, isSurprise ? writer.ofSurprise(order) : writer.ofUnseen(order), to);
    }
    Optional<AttemptResult> unadmitted =
        isConfirmed
            ? Optional.empty()
            : unadmitted(action.task().id(), notification, to, facts, nowMillis);
    if (unadmitted.isPresent()) {
      return Draft.unsent(unadmitted.get());
    }
    Translator translator = Translator.of(facts.region(), due.get().language());
    Order order = due.get().order();
    boolean isOwnedByOperator = reader.isOwnedByOperator(order.restaurantId());
    boolean quotes = isConfirmed || isOwnedByOperator;
    MailComposer writer = new MailComposer(action, facts.settings(), recipient, keys, translator);
    MailComposer.RestaurantContact contact =
        new MailComposer.RestaurantContact(
            reader.profile(order.restaurantId()).map(RestaurantProfile::email).orElse(null),
            isOwnedByOperator);
    if (notification.occasion() == NotificationType.UNPAID) {
      return new Draft(null, writer.ofUnpaid(order, quotes, contact), to);
    }
    OrderStatusText news = reader.news(notification.orderId(), translator).orElseThrow();
    List<String> changes =
        new OrderChangeText(order, due.get().account(), translator, quotes, isConfirmed)
            .of(notification);
    return new Draft(null, writer.ofOrder(notification, order, news, changes, quotes, contact), to);
  }

  /** Empty if the limits have let this task through. */
  private static Optional<AttemptResult> unadmitted(
      String taskId,
      Notification notification,
      HashedRecipient to,
      FactReader facts,
      long nowMillis)
      throws CommittedState.Outdated {
    MailStorageSchema.AllowedMails admitted =
        facts
            .find(
                MailStorageSchema.admittedKey(notification.orderId(), to.hashes().mailbox()),
                MailStorageSchema.AllowedMails.class)
            .orElse(MailStorageSchema.AllowedMails.NONE);
    if (admitted.tasks().containsValue(taskId)) {
      return Optional.empty();
    }
    String occasion = notification.occasion().name();
    Optional<String> free =
        IntStream.rangeClosed(1, notification.occasion().canRepeat() ? REPEATS_MAX : 1)
            .mapToObj(number -> number == 1 ? occasion : occasion + "/" + number)
            .filter(place -> !admitted.tasks().containsKey(place))
            .findFirst();
    if (free.isEmpty()) {
      return Optional.of(
          AttemptResult.givenUp(
                  "Not sent: an unconfirmed address gets no more such mails for this order.")
              .finding(keptBack(to, UnsentReason.MAILBOX_LIMIT, nowMillis)));
    }
    return Optional.of(
        taskId.equals(admitted.refusedTask())
            ? AttemptResult.givenUp(notSent(admitted.hindrance()))
            : AttemptResult.later(nowMillis)
                .finding(
                    new CheckMailRateLimit(
                        taskId, notification.orderId(), free.get(), to, nowMillis)));
  }

  private static boolean isStopped(HashedRecipient to, FactReader facts)
      throws CommittedState.Outdated {
    return MailStorageSchema.<CommittedState.Outdated>isStopped(to.hashes().mailbox(), facts::find);
  }

  private static Draft stopped(HashedRecipient to, long nowMillis) {
    return Draft.unsent(
        AttemptResult.givenUp(notSent(UnsentReason.STOPPED))
            .finding(keptBack(to, UnsentReason.STOPPED, nowMillis)));
  }

  private static RecordUnsentMail keptBack(HashedRecipient to, UnsentReason why, long nowMillis) {
    return new RecordUnsentMail(to.personId(), to.hashes().address(), why, nowMillis);
  }

  private static String notSent(UnsentReason reason) {
    return Placeholders.fill("Not sent: {{reason}}", Map.of("reason", reason.note()));
  }
}
