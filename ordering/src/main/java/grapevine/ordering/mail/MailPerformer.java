package grapevine.ordering.mail;

import grapevine.ordering.accounts.Link;
import grapevine.ordering.answer.CommittedStates;
import grapevine.ordering.answer.FactReader;
import grapevine.ordering.catalogue.Catalogue;
import grapevine.ordering.catalogue.CatalogueQueries;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Attempt;
import grapevine.ordering.outbox.Performer;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.telling.Telling;
import grapevine.ordering.telling.TellingReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Makes one try of a mail. A mail about an order to an unconfirmed address takes one try more: the
 * first only has {@link AdmitMail} decided, so that all members count in one sequence.
 */
public record MailPerformer(MailSender sender, MailKeys keys, boolean isDemo) implements Performer {
  /** The waits between the tries. Together they are nearly eight hours. */
  static final List<Duration> WAITS =
      Stream.of("5S", "30S", "2M", "5M", "15M", "30M", "1H", "2H", "4H")
          .map(wait -> Duration.parse("PT" + wait))
          .toList();

  /** After a long stop or a restore, nobody wants the news of another day. */
  private static final long AGE_MILLIS_MAX = TimeUnit.HOURS.toMillis(12);

  private static final long GOSSIP_MILLIS_MAX = 60_000;
  private static final long LOOK_AGAIN_MILLIS = 3_000;

  private static final String STALE = "Not sent: it is out of date, or the address was changed.";

  /** What one state says about a task. Either it ends without a call, or it has a mail. */
  private record Draft(Attempt ending, Mail mail, Addressee to) {
    static Draft unsent(Attempt ending) {
      return new Draft(ending, null, null);
    }

    static Draft dropped(String note) {
      return unsent(Attempt.givenUp(note));
    }
  }

  @Override
  public Attempt perform(Action action, CommittedStates states, long nowMillis) {
    Catalogue catalogue = CatalogueQueries.of(isDemo).catalogue();
    Draft draft = states.newest(state -> draft(action, MailReader.of(state, catalogue), nowMillis));
    if (draft.ending != null) {
      return draft.ending;
    }
    MailSender.Outcome outcome = sender.send(draft.mail);
    if (outcome.ending() == MailSender.Ending.TAKEN) {
      return Attempt.done(outcome.note()).finding(keptBack(draft.to, null, nowMillis));
    }
    // An operator waits for the result of a test.
    boolean isLast =
        action.failures() >= WAITS.size()
            || AccountMail.in(action.task()).equals(Optional.of(AccountMail.TEST));
    if (outcome.ending() == MailSender.Ending.NOT_NOW && !isLast) {
      return Attempt.failed(outcome.note(), nowMillis + WAITS.get(action.failures()).toMillis());
    }
    Hindrance why =
        outcome.ending() == MailSender.Ending.NO_MAILBOX
            ? Hindrance.NO_MAILBOX
            : Hindrance.NOT_DELIVERED;
    return Attempt.givenUp(outcome.note()).finding(keptBack(draft.to, why, nowMillis));
  }

  private Draft draft(Action action, MailReader reader, long nowMillis)
      throws CommittedState.Outdated {
    if (!reader.facts().settings().sendsMail()) {
      return Draft.dropped("Not sent: mail is switched off.");
    }
    if (nowMillis - action.wantedAtMillis() > AGE_MILLIS_MAX) {
      return Draft.dropped(STALE);
    }
    Optional<AccountMail> kind = AccountMail.in(action.task());
    return kind.isPresent()
        ? ofAccount(action, kind.get(), reader, nowMillis)
        : ofOrder(action, reader, nowMillis);
  }

  private Draft ofAccount(Action action, AccountMail kind, MailReader reader, long nowMillis)
      throws CommittedState.Outdated {
    FactReader facts = reader.facts();
    Recipient recipient = Recipient.read(AccountMail.personOf(action.task()), facts);
    Addressee to = recipient.email() == null ? null : recipient.addressee(keys);
    if (to == null || !to.hashes().address().equals(AccountMail.addressOf(action.task()))) {
      // The decision can reach this member before the gossip that has the address.
      return nowMillis - action.wantedAtMillis() < GOSSIP_MILLIS_MAX
          ? Draft.unsent(Attempt.later(nowMillis + LOOK_AGAIN_MILLIS))
          : Draft.dropped(STALE);
    }
    if (kind == AccountMail.RESET) {
      // A stop does not count here. Its reader would otherwise be locked out of the account.
      String linkId = Link.idOf(keys.resetSecret(action.task().id()));
      if (Link.<CommittedState.Outdated>usable(linkId, nowMillis, facts::find).isEmpty()) {
        return Draft.dropped(STALE);
      }
    } else if (isStopped(to, facts)) {
      return stopped(to, nowMillis);
    }
    MailWriter writer = new MailWriter(action, facts.settings(), recipient, keys);
    return new Draft(null, writer.of(kind, reader.siteName(recipient.isConfirmed(keys))), to);
  }

  private Draft ofOrder(Action action, MailReader reader, long nowMillis)
      throws CommittedState.Outdated {
    FactReader facts = reader.facts();
    Telling telling = Telling.in(action.task());
    if (new TellingReader(new ContactReader(facts)).mail(telling).isEmpty()) {
      return Draft.dropped(STALE);
    }
    Recipient recipient = Recipient.read(telling.person(), facts);
    Addressee to = recipient.addressee(keys);
    if (isStopped(to, facts)) {
      return stopped(to, nowMillis);
    }
    boolean isConfirmed = recipient.isConfirmed(keys);
    Optional<Attempt> unadmitted =
        isConfirmed
            ? Optional.empty()
            : unadmitted(action.task().id(), telling, to, facts, nowMillis);
    if (unadmitted.isPresent()) {
      return Draft.unsent(unadmitted.get());
    }
    OrderNews news = reader.news(telling.orderId()).orElseThrow();
    boolean quotes = isConfirmed || reader.isOperators(news.restaurantId());
    MailWriter writer = new MailWriter(action, facts.settings(), recipient, keys);
    return new Draft(null, writer.ofOrder(telling.occasion(), news, quotes), to);
  }

  /** Empty if the limits have let this task through. */
  private static Optional<Attempt> unadmitted(
      String taskId, Telling telling, Addressee to, FactReader facts, long nowMillis)
      throws CommittedState.Outdated {
    MailFacts.Admitted admitted =
        facts
            .find(
                MailFacts.admittedKey(telling.orderId(), to.hashes().mailbox()),
                MailFacts.Admitted.class)
            .orElse(MailFacts.Admitted.NONE);
    String occasion = telling.occasion().name();
    String first = admitted.tasks().get(occasion);
    if (taskId.equals(first)) {
      return Optional.empty();
    }
    if (first != null) {
      return Optional.of(
          Attempt.givenUp("Not sent: an unconfirmed address gets one such mail for each order.")
              .finding(keptBack(to, Hindrance.MAILBOX_LIMIT, nowMillis)));
    }
    return Optional.of(
        taskId.equals(admitted.refusedTask())
            ? Attempt.givenUp("Not sent: " + admitted.hindrance().note())
            : Attempt.later(nowMillis)
                .finding(new AdmitMail(taskId, telling.orderId(), occasion, to, nowMillis)));
  }

  private static boolean isStopped(Addressee to, FactReader facts) throws CommittedState.Outdated {
    return MailFacts.<CommittedState.Outdated>isStopped(to.hashes().mailbox(), facts::find);
  }

  private static Draft stopped(Addressee to, long nowMillis) {
    return Draft.unsent(
        Attempt.givenUp("Not sent: " + Hindrance.STOPPED.note())
            .finding(keptBack(to, Hindrance.STOPPED, nowMillis)));
  }

  private static NoteKeptBack keptBack(Addressee to, Hindrance why, long nowMillis) {
    return new NoteKeptBack(to.personId(), to.hashes().address(), why, nowMillis);
  }
}
