package grapevine.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.faults.AttemptOutcome.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes two customers request the same unique names concurrently. Name registrations go through
 * consensus, so exactly one customer may get each name, and must keep it. Both customers' threads
 * share this object.
 */
final class UniqueNameRace {
  private static final int CONTENDERS = 2;

  private final String run;
  private final FrontEndCalls calls;
  private final ConsistencySettings settings;
  private final Findings findings;
  private final Map<Integer, Contender> owners = new LinkedHashMap<>();

  /**
   * @param run part of every name, to distinguish several runs on one cluster
   */
  UniqueNameRace(String run, FrontEndCalls calls, ConsistencySettings settings, Findings findings) {
    this.run = run;
    this.calls = calls;
    this.settings = settings;
    this.findings = findings;
  }

  /** A customer who requests one name after the other. Used by one thread. */
  final class Contender {
    private final String who;
    private final RetryingClient client;
    private Optional<String> guest = Optional.empty();
    private Optional<String> token = Optional.empty();
    private int next;

    private Contender(int number) {
      this.who = "n" + number;
      this.client = client(settings.frontEnds(), number);
    }

    void step() throws InterruptedException {
      int name = next++;
      AttemptOutcome outcome = ask(client, name);
      if (outcome.isDone()) {
        won(name, this);
      } else if (outcome.kind() == Kind.REFUSED && !isTaken(outcome)) {
        findings.violation("refused: " + text(name) + ": " + outcome.code());
      } else if (outcome.kind() == Kind.UNKNOWN && !isTaken(outcome)) {
        findings.unknown.increment();
      }
    }

    /** Requests a name. A repeated request for the same name is the same call with the same key. */
    private AttemptOutcome ask(RetryingClient by, int name) throws InterruptedException {
      FrontEndRequest call = request(text(name), run + "-" + who + "-" + name);
      AttemptOutcome outcome = by.call(call.from(guest, token));
      guest = guest.or(outcome::guest);
      token = outcome.token().or(() -> token);
      return outcome;
    }
  }

  static FrontEndRequest request(String name, String key) {
    ObjectNode wanted = Json.mapper().createObjectNode().put("kind", "ACCOUNT").put("name", name);
    return FrontEndRequest.write("/v1/names", Json.bytes(wanted), key);
  }

  List<Contender> contenders() {
    List<Contender> contenders = new ArrayList<>();
    for (int number = 0; number < CONTENDERS; number++) {
      contenders.add(new Contender(number));
    }
    return contenders;
  }

  /**
   * Checks after the load that nobody else can get a name that has an owner, and that every front
   * end confirms the name to its owner.
   */
  void readBack(List<String> everywhere) throws InterruptedException {
    Contender late = new Contender(CONTENDERS);
    for (Map.Entry<Integer, Contender> given : owned().entrySet()) {
      int name = given.getKey();
      AttemptOutcome second = late.ask(client(everywhere, name), name);
      if (second.isDone()) {
        findings.lost.add(text(name));
      } else if (!isTaken(second)) {
        findings.violation(text(name) + " cannot be requested after the load: " + second.code());
      }
      for (String frontEnd : everywhere) {
        AttemptOutcome again = given.getValue().ask(client(List.of(frontEnd), 0), name);
        if (isTaken(again)) {
          findings.lost.add(text(name));
        } else if (!again.isDone()) {
          findings.violation(frontEnd + " does not confirm " + text(name) + ": " + again.code());
          return; // one report is enough for a front end that does not answer
        }
      }
    }
  }

  private synchronized void won(int name, Contender contender) {
    if (owners.putIfAbsent(name, contender) == null) {
      findings.acknowledged.increment();
    } else {
      findings.duplicated.add(text(name));
    }
  }

  private synchronized Map<Integer, Contender> owned() {
    return new LinkedHashMap<>(owners);
  }

  private String text(int name) {
    return "Name " + run + " " + name;
  }

  private static boolean isTaken(AttemptOutcome outcome) {
    return ContestedResource.NAME.isLostBy(outcome);
  }

  // Not part of the measurement: without a majority nobody gets an answer, which is no failure.
  private RetryingClient client(List<String> through, int preferred) {
    return new RetryingClient(calls, through, preferred, settings.patience());
  }
}
