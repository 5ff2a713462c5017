package grapevine.serve.problems;

import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.RetryTimer;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import grapevine.replica.RunningReplica;
import grapevine.replica.outside.SsrfSafeHttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends the alerts that are due, and pings the operator's address while nothing is serious. One
 * thread calls {@link #look}; any may read the rest.
 */
public final class AlertJob {
  private static final Duration PING_PAUSE = Duration.ofSeconds(55);

  private final AlertSchedule schedule;
  private final RunningReplica replica;
  private final CommittedStateSource states;
  private final OperatorAlerts operators;
  private final HostClock clock;
  private final RetryTimer retry;
  private @Nullable String pingedUrl;
  private long pingedNanos;
  private volatile Optional<Phrase> pingFailure = Optional.empty();
  private volatile OperatorAlerts.Recipients recipients =
      new OperatorAlerts.Recipients(false, List.of(), List.of());

  /** How many email addresses and devices get alerts. */
  public record Reach(int emails, int devices) {}

  AlertJob(AlertSchedule schedule, RunningReplica replica, ClusterKey key, String shopUrl) {
    this.schedule = schedule;
    this.replica = replica;
    states = replica.readers().get();
    operators = new OperatorAlerts(replica, key, shopUrl);
    clock = replica.scheduler().clock();
    retry = new RetryTimer(Duration.ofSeconds(30), Duration.ofMinutes(10));
  }

  /**
   * @param unheard as in {@link AlertSchedule#due}
   * @param isMyTurn false while another machine speaks for the shop
   */
  void look(List<Problem> problems, Set<String> unheard, boolean isMyTurn) {
    recipients = operators.recipients();
    Optional<AlertSchedule.Alert> due = schedule.due(problems, unheard);
    if (!isMyTurn || due.isEmpty() || recipients.isEmpty()) {
      retry.reset();
    } else if (retry.isDue(clock.nanos())) {
      if (operators.send(due.get())) {
        schedule.told(due.get());
      } else {
        retry.failed(clock.nanos());
      }
    }
    String url = states.newest(Connections::in).safeguardsOrNone().pingUrl();
    if (url == null || !isMyTurn) {
      pingFailure = Optional.empty();
    } else if (problems.stream().noneMatch(Problem::isSerious)
        && (!url.equals(pingedUrl) || clock.nanos() - pingedNanos >= PING_PAUSE.toNanos())) {
      pingedUrl = url;
      pingedNanos = clock.nanos();
      pingFailure = ping(url);
    }
  }

  Reach reach() {
    return new Reach(recipients.emails().size(), recipients.devices().size());
  }

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    if (recipients.hasOperator() && recipients.isEmpty()) {
      found.add(
          Problem.Code.NOBODY_TO_ALERT
              .serious(
                  "Nobody is told when something goes wrong.",
                  "Turn on email or notifications in the office, under Settings, Alerts.")
              .asWarning());
    }
    pingFailure.ifPresent(
        cause ->
            found.add(
                Problem.Code.PING_FAILED
                    .serious(
                        Phrase.of("Your monitoring service gets no ping.").then(cause),
                        "Check its address in the office, under Settings, Alerts.")
                    .asWarning()));
    return found;
  }

  private Optional<Phrase> ping(String url) {
    return failureOf(
        replica
            .outside()
            .get(url, states.newest(state -> WebhookStorageSchema.in(state).exceptions())));
  }

  /** The failure does not name the address, which is a secret. */
  static Optional<Phrase> failureOf(SsrfSafeHttpClient.Outcome outcome) {
    if (outcome instanceof SsrfSafeHttpClient.Answered answer) {
      return answer.status() / 100 == 2
          ? refusalIn(answer.bodyStart()).map(Phrase::of)
          : Optional.of(
              Phrase.of("It answers with status {{status}}.", Map.of("status", answer.status())));
    }
    return Optional.of(
        Phrase.of(
            outcome instanceof SsrfSafeHttpClient.Unanswered none
                ? none.reason()
                : ((SsrfSafeHttpClient.Refused) outcome).reason()));
  }

  /** Healthchecks answers 200 to pings that it drops, and so does a service's own web page. */
  private static Optional<String> refusalIn(String bodyStart) {
    String body = bodyStart.toLowerCase(Locale.ROOT).replaceAll("\\s", "");
    if (body.startsWith("ok(notfound)") || body.startsWith("{\"ok\":false")) {
      return Optional.of("It knows no check with this address.");
    }
    if (body.startsWith("ok(ratelimited)")) {
      return Optional.of("It gets too many pings at this address, and ignores them.");
    }
    return body.startsWith("<!doctypehtml") || body.startsWith("<html")
        ? Optional.of("The address is that of a web page, not the one for pings.")
        : Optional.empty();
  }
}
