package grapevine.serve.problems;

import grapevine.common.region.Language;
import grapevine.common.region.Translator;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.tls.VapidKey;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountPage;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.PushSubscription;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import grapevine.replica.push.PushPerformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an alert to every operator's email address and devices. It bypasses the outbox, which sends
 * nothing without a majority. Not thread-safe.
 */
final class OperatorAlerts {
  /** Accounts have no index by role, so the search reads them all. */
  private static final Duration SEARCH_PAUSE = Duration.ofHours(1);

  private static final int OPERATORS_MAX = 20;
  private static final int ACCOUNTS_A_READ = 1_000;
  private static final int PUSH_CHARS_MAX = 300;
  private static final Logger LOG = LoggerFactory.getLogger(OperatorAlerts.class);

  private final RunningReplica replica;
  private final CommittedStateSource states;
  private final PushPerformer push;
  private final HostClock clock;
  private final String shopUrl;
  private List<String> operators = List.of();
  private long searchedNanos;

  /**
   * @param emails empty while mail is switched off
   */
  record Recipients(boolean hasOperator, List<String> emails, List<PushSubscription> devices) {
    boolean isEmpty() {
      return emails.isEmpty() && devices.isEmpty();
    }
  }

  OperatorAlerts(RunningReplica replica, ClusterKey key, String shopUrl) {
    this.replica = replica;
    this.shopUrl = shopUrl;
    states = replica.readers().get();
    push = new PushPerformer(new VapidKey(key), replica.outside());
    clock = replica.scheduler().clock();
  }

  Recipients recipients() {
    if (operators.isEmpty() || clock.nanos() - searchedNanos > SEARCH_PAUSE.toNanos()) {
      searchOperators();
    }
    return states.newest(this::recipientsIn);
  }

  /** Returns whether it has reached anybody. */
  boolean send(AlertSchedule.Alert alert) {
    searchOperators();
    Recipients to = recipients();
    Settings settings = states.newest(state -> new FactReader(state, false).settings());
    Language language = Language.of(settings.region());
    AlertText text = new AlertText(alert, shopUrl, new Translator(settings.region(), language));
    int reached = 0;
    for (PushSubscription device : to.devices) {
      reached +=
          push.alert(device, text.title(), text.summary(PUSH_CHARS_MAX), states, clock.millis())
              ? 1
              : 0;
    }
    for (String email : to.emails) {
      Mail mail =
          new Mail(
              "alert_" + UUID.randomUUID(),
              clock.millis(),
              settings.mailFrom(),
              "Grapevine",
              email,
              null,
              text.subject(),
              text.body(),
              null,
              language.tag());
      reached += replica.services().send(mail, states).ending() == MailSender.Status.TAKEN ? 1 : 0;
    }
    if (!to.isEmpty()) {
      LOG.info(
          "an alert has reached {} of {} addresses and devices: {}",
          reached,
          to.emails.size() + to.devices.size(),
          new AlertText(alert, shopUrl, Translator.english(settings.region())).subject());
    }
    return reached > 0;
  }

  private void searchOperators() {
    List<String> found = new ArrayList<>();
    String cursor = null;
    do {
      String after = cursor;
      AccountPage page =
          states.newest(
              state ->
                  new AccountReader(state, new FactReader(state, false))
                      .search(OperatorAlerts::isOperator, after, OPERATORS_MAX, ACCOUNTS_A_READ)
                      .page());
      page.items().forEach(account -> found.add(account.id()));
      cursor = page.nextCursor();
    } while (cursor != null && found.size() < OPERATORS_MAX);
    operators = found;
    searchedNanos = clock.nanos();
  }

  private static boolean isOperator(Account account) {
    return account.role() == Role.OPERATOR && !account.deleted();
  }

  private Recipients recipientsIn(CommittedState state) throws CommittedState.Outdated {
    ContactReader contacts = ContactReader.of(state);
    Set<String> emails = new TreeSet<>();
    Map<String, PushSubscription> devices = new TreeMap<>();
    for (String id : operators) {
      if (contacts.facts().account(id).filter(OperatorAlerts::isOperator).isPresent()) {
        contacts.emailToUse(List.of(id)).ifPresent(set -> emails.add(set.email()));
        contacts
            .subscriptions(id)
            .forEach(each -> devices.putIfAbsent(each.push().endpoint(), each.push()));
      }
    }
    return new Recipients(!operators.isEmpty(), List.copyOf(emails), List.copyOf(devices.values()));
  }
}
