package grapevine.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * One consistency check of a running cluster: customers place orders, the load stops, and then all
 * orders are read back.
 */
final class ConsistencyRun {
  private static final int SESSIONS_OF_A_HOUSEHOLD = 3;
  private static final long LOOK_EVERY_MILLIS = 50;

  private final ConsistencySettings settings;
  private final long atLeast;
  private final Supplier<RunStage> stage;
  private final LongConsumer progress;
  private final ResponseTimes times = new ResponseTimes();
  private final Findings findings;
  private final FrontEndCalls calls;
  private final Dish dish;
  private final String run;
  private final UniqueNameRace names;

  /**
   * @param stage returns the current stage
   * @param progress gets the number of acknowledged writes many times a second
   */
  ConsistencyRun(
      ConsistencySettings settings, long atLeast, Supplier<RunStage> stage, LongConsumer progress) {
    this(
        settings,
        new FrontEndCalls(settings.timeout()),
        Dish.DEMO,
        new Findings(settings.doDisksFail(), (customer, event) -> {}),
        atLeast,
        stage,
        progress);
  }

  ConsistencyRun(
      ConsistencySettings settings,
      FrontEndCalls calls,
      Dish dish,
      Findings findings,
      long atLeast,
      Supplier<RunStage> stage,
      LongConsumer progress) {
    this.settings = settings;
    this.findings = findings;
    this.dish = dish;
    this.atLeast = atLeast;
    this.stage = stage;
    this.progress = progress;
    this.calls = calls;
    this.run = "r" + Integer.toHexString(new Random(settings.seed()).nextInt(1 << 24));
    this.names = new UniqueNameRace(run, calls, settings, findings);
  }

  ConsistencyReport go() throws InterruptedException {
    try (HistoryFile history = new HistoryFile(settings.history())) {
      CustomerPool customerPool = load(history);
      while (stage.get() != RunStage.READ_BACK) {
        reportProgress();
      }
      Optional<Long> converged = new ConvergenceWait(calls, settings).await();
      new ReadBackCheck(calls, settings.patience(), findings)
          .read(customerPool.all(), settings.readBack());
      customerPool.all().forEach(MultiSessionCustomer::finish);
      names.readBack(settings.readBack());
      return new ConsistencyReport(
          findings, times.summary(), converged, settings.readBack(), atLeast);
    }
  }

  private CustomerPool load(HistoryFile history) throws InterruptedException {
    List<Basket> baskets = baskets();
    int places = (settings.sessions() + SESSIONS_OF_A_HOUSEHOLD - 1) / SESSIONS_OF_A_HOUSEHOLD;
    CustomerPool customerPool = new CustomerPool(run, places, client(0), findings, history);
    times.begin(System.nanoTime());
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < settings.sessions(); i++) {
      ClientSession session = session(i, customerPool, baskets);
      long pause = TimeUnit.SECONDS.toNanos(settings.sessions()) / settings.rate();
      threads.add(new Thread(() -> repeat(session::step, pause), "session-" + i));
    }
    if (settings.names() > 0) {
      long pause = TimeUnit.SECONDS.toNanos(1) / settings.names();
      for (UniqueNameRace.Contender contender : names.contenders()) {
        threads.add(new Thread(() -> repeat(contender::step, pause), "names"));
      }
    }
    threads.forEach(Thread::start);
    while (stage.get() == RunStage.LOAD) {
      reportProgress();
    }
    times.end(System.nanoTime());
    for (Thread thread : threads) {
      thread.join();
    }
    progress.accept(findings.acknowledged.sum());
    return customerPool;
  }

  private ClientSession session(int number, CustomerPool customerPool, List<Basket> baskets) {
    int place = number / SESSIONS_OF_A_HOUSEHOLD;
    List<String> others = new ArrayList<>();
    int first = place * SESSIONS_OF_A_HOUSEHOLD;
    int end = Math.min(first + SESSIONS_OF_A_HOUSEHOLD, settings.sessions());
    for (int other = first; other < end; other++) {
      if (other != number) {
        others.add("s" + other);
      }
    }
    return new ClientSession(
        "s" + number,
        others,
        () -> customerPool.at(place),
        client(number),
        baskets,
        findings,
        new Random(settings.seed() * 1_000 + number));
  }

  private RetryingClient client(int number) {
    return new RetryingClient(calls, settings.frontEnds(), number, settings.patience(), times);
  }

  /** One operation of a customer. */
  private interface Step {
    void go() throws InterruptedException;
  }

  /** Repeats a step at a fixed interval until the load ends. Missed steps are not made up for. */
  private void repeat(Step step, long interval) {
    long due = System.nanoTime();
    try {
      while (stage.get() == RunStage.LOAD) {
        step.go();
        due = Math.max(due + interval, System.nanoTime() - interval);
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      findings.violation(Thread.currentThread().getName() + " ended: " + e);
    }
  }

  private List<Basket> baskets() throws InterruptedException {
    List<Basket> baskets = new ArrayList<>();
    for (int quantity = Basket.LEAST; quantity <= Basket.MOST; quantity++) {
      AttemptOutcome quote = client(0).call(Basket.quote(dish, quantity));
      if (!quote.body().path("orderable").asBoolean()) {
        throw new CannotRunException(
            "nothing can be ordered at %s (%s); start the cluster first"
                .formatted(settings.frontEnds(), quote.code()));
      }
      baskets.add(Basket.quoted(dish, quantity, quote));
    }
    return baskets;
  }

  private void reportProgress() throws InterruptedException {
    progress.accept(findings.acknowledged.sum());
    TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
  }
}
