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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an alert to every operator's email address and devices. It bypasses the outbox, which sends
 * nothing without a majority. Not thread-safe.
 */
public final class OperatorAlerts {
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

  /** The title and summary go to devices, and the subject and body into emails. */
  public record Message(String title, String summary, String subject, String body) {}

  public OperatorAlerts(RunningReplica replica, ClusterKey key, String shopUrl) {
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
    return states.newest(state -> recipientsIn(state, operators));
  }

  /** Returns whether it has reached anybody. */
  boolean send(AlertSchedule.Alert alert) {
    searchOperators();
    return send(
        recipients(),
        translator -> {
          AlertText text = new AlertText(alert, shopUrl, translator);
          return new Message(
              text.title(), text.summary(PUSH_CHARS_MAX), text.subject(), text.body());
        });
  }

  /**
   * Returns false if there is somebody to reach, but it has reached nobody.
   *
   * @param except the account that is left out; null for none
   */
  public boolean tellOthers(@Nullable String except, Function<Translator, Message> message) {
    searchOperators();
    List<String> others = operators.stream().filter(id -> !id.equals(except)).toList();
    Recipients to = states.newest(state -> recipientsIn(state, others));
    return to.isEmpty() || send(to, message);
  }

  private boolean send(Recipients to, Function<Translator, Message> message) {
    Settings settings = states.newest(state -> new FactReader(state, false).settings());
    Language language = Language.of(settings.region());
    Message text = message.apply(new Translator(settings.region(), language));
    int reached = 0;
    for (PushSubscription device : to.devices) {
      reached += push.alert(device, text.title(), text.summary(), states, clock.millis()) ? 1 : 0;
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
          message.apply(Translator.english(settings.region())).subject());
    }
    return reached > 0;
  }

  private void searchOperators() {
    operators = operatorsIn(states).stream().map(Account::id).toList();
    searchedNanos = clock.nanos();
  }

  /** It reads all accounts. */
  public static List<Account> operatorsIn(CommittedStateSource states) {
    List<Account> found = new ArrayList<>();
    String cursor = null;
    do {
      String after = cursor;
      AccountPage page =
          states.newest(
              state ->
                  new AccountReader(state, new FactReader(state, false))
                      .search(OperatorAlerts::isOperator, after, OPERATORS_MAX, ACCOUNTS_A_READ)
                      .page());
      found.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null && found.size() < OPERATORS_MAX);
    return found;
  }

  private static boolean isOperator(Account account) {
    return account.role() == Role.OPERATOR && !account.deleted();
  }

  private static Recipients recipientsIn(CommittedState state, List<String> operators)
      throws CommittedState.Outdated {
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
