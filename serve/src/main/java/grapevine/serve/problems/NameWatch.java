package grapevine.serve.problems;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Phrase;
import grapevine.common.time.HostClock;
import grapevine.serve.https.NameCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Notices when the shop's name no longer leads to it, for example because the domain has lapsed.
 * One thread calls {@link #look}; any may read the problem.
 */
final class NameWatch {
  static final Duration PAUSE = Duration.ofSeconds(30);

  /** A resolver that fails for a moment is no problem. */
  private static final Duration GRACE = Duration.ofMinutes(3);

  private final String host;
  private final Supplier<Optional<List<String>>> wrongAddresses;
  private final HostClock clock;
  private long rightNanos;
  private volatile Optional<Problem> problem = Optional.empty();

  /**
   * @param wrongAddresses as {@link NameCheck#leadsElsewhere}
   */
  NameWatch(String host, Supplier<Optional<List<String>>> wrongAddresses, HostClock clock) {
    this.host = host;
    this.wrongAddresses = wrongAddresses;
    this.clock = clock;
    rightNanos = clock.nanos();
  }

  /** Empty for a shop without a name of its own, such as one behind nginx. */
  static Optional<NameWatch> of(MachineSettings settings, String shop, HostClock clock) {
    return Optional.ofNullable(settings.site())
        .map(
            site ->
                new NameWatch(site, () -> NameCheck.leadsElsewhere(site, settings, shop), clock));
  }

  void look() {
    Optional<List<String>> wrong = wrongAddresses.get();
    if (wrong.isEmpty()) {
      rightNanos = clock.nanos();
    }
    problem =
        wrong.filter(any -> clock.nanos() - rightNanos >= GRACE.toNanos()).map(this::describe);
  }

  Optional<Problem> problem() {
    return problem;
  }

  private Problem describe(List<String> addresses) {
    Map<String, ?> values = Map.of("host", host, "addresses", String.join(", ", addresses));
    Phrase message =
        addresses.isEmpty()
            ? Phrase.of("Customers cannot reach the shop: {{host}} has no DNS record.", values)
            : Phrase.of(
                "Customers cannot reach the shop: {{host}} points to {{addresses}}, where it does not answer.",
                values);
    return Problem.Code.NAME_LEADS_ELSEWHERE.serious(
        message,
        "Check that the domain is paid for, and that its DNS record has this server's address.");
  }
}
