package grapevine.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All customers of a run, and which of them are still active. All sessions share one instance. */
final class Households {
  private final String run;
  private final RetryingClient client;
  private final Findings findings;
  private final HistoryFile history;
  private final List<Household> all = new ArrayList<>();
  private final List<Household> inUse = new ArrayList<>();

  /**
   * @param run part of every name, to distinguish several runs on one cluster
   */
  Households(String run, int places, RetryingClient client, Findings findings, HistoryFile history)
      throws InterruptedException {
    this.run = run;
    this.client = client;
    this.findings = findings;
    this.history = history;
    for (int place = 0; place < places; place++) {
      inUse.add(
          open().orElseThrow(() -> new CannotRun("no front end answers; start the cluster first")));
    }
  }

  /** Returns the household in this place, after replacing a full one if a front end answers. */
  synchronized Household at(int place) {
    Household household = inUse.get(place);
    if (!household.isFull()) {
      return household;
    }
    try {
      open().ifPresent(another -> inUse.set(place, another));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return inUse.get(place);
  }

  synchronized List<Household> all() {
    return List.copyOf(all);
  }

  private Optional<Household> open() throws InterruptedException {
    Outcome outcome = client.call(Call.get("/v1/orders?limit=1"));
    Optional<Household> opened =
        outcome
            .guest()
            .filter(guest -> outcome.isDone())
            .map(guest -> new Household(run + "-h" + all.size(), guest, findings, history));
    opened.ifPresent(all::add);
    return opened;
  }
}
