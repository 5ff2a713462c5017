package grapevine.benchmark.load;

import grapevine.benchmark.http.ConnectionPool;
import grapevine.benchmark.http.Exchange;
import grapevine.benchmark.http.Failure;
import grapevine.benchmark.http.FrontEndAddress;
import grapevine.benchmark.http.HttpAnswer;
import grapevine.benchmark.http.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the steps of a load one after the other, with the same customers and connections. */
public final class LoadGenerator implements AutoCloseable {
  private static final int PREPARING_CONNECTIONS = 32;
  private static final long PREPARING_SECONDS_MAX = 60;

  /** Longer than the options allow. */
  private static final long STEP_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);

  private final LoadSettings settings;
  private final Loop loop = new Loop();
  private final ConnectionPool pool;
  private final RequestWriter writer;
  private final List<Customer> customers;

  /** The customers without an outstanding request, so that nobody sends two at the same time. */
  private final Deque<Customer> free;

  private final SplittableRandom random;
  private int turn;

  public LoadGenerator(LoadSettings settings, List<byte[]> bodies) throws IOException {
    this.settings = settings;
    this.pool =
        new ConnectionPool(
            loop, settings.connectionsMax(), TimeUnit.SECONDS.toNanos(settings.timeoutSeconds()));
    this.writer = new RequestWriter("bench-" + UUID.randomUUID(), bodies);
    this.customers = Stream.generate(Customer::new).limit(settings.customers()).toList();
    this.free = new ArrayDeque<>(customers);
    this.random = new SplittableRandom(settings.seed());
  }

  /**
   * Places a first order for every customer, if the mix has reads. Retries refused orders for a
   * minute.
   *
   * @return how many customers still have no order
   */
  public int prepare() throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PREPARING_SECONDS_MAX);
    List<Customer> without = settings.mix().reads() ? customers : List.of();
    while (!without.isEmpty() && System.nanoTime() - deadline < 0) {
      Pace pace =
          new ClosedPace(
              Math.min(PREPARING_CONNECTIONS, settings.connectionsMax()), deadline, without.size());
      // All of it is warm-up, so nothing is counted.
      new Step(pace, Mix.PLACE, new ArrayDeque<>(without), new Window(deadline, deadline, 0)).run();
      without = without.stream().filter(customer -> !customer.hasOrder()).toList();
    }
    return without.size();
  }

  /** Runs an open loop: sends requests at this rate, however slow the answers are. */
  public StepResult open(double perSecond) throws IOException {
    long seed = random.nextLong();
    long start = System.nanoTime();
    Window window = Window.after(start, settings);
    Step step = new Step(pace(perSecond, seed, start, window), settings.mix(), free, window);
    OpenPace same = pace(perSecond, seed, start, window);
    try (AlarmClock alarm = new AlarmClock(same, step::sendDue)) {
      alarm.start();
      step.run();
    }
    return step.result(perSecond, null);
  }

  /** Runs a closed loop: each connection gets a new request as soon as the last one is answered. */
  public StepResult closed(int connections) throws IOException {
    Window window = Window.after(System.nanoTime(), settings);
    Pace pace = new ClosedPace(connections, window.endNanos(), Long.MAX_VALUE);
    Step step = new Step(pace, settings.mix(), free, window);
    step.run();
    return step.result(null, connections);
  }

  private OpenPace pace(double perSecond, long seed, long start, Window window) {
    ArrivalSchedule schedule =
        settings.isPoisson()
            ? ArrivalSchedule.poisson(perSecond, seed)
            : ArrivalSchedule.even(perSecond);
    return new OpenPace(schedule, start, window.endNanos());
  }

  private record Window(long startNanos, long endNanos, long startMillis) {
    static Window after(long nowNanos, LoadSettings settings) {
      long start = nowNanos + TimeUnit.SECONDS.toNanos(settings.warmUpSeconds());
      return new Window(
          start,
          start + TimeUnit.SECONDS.toNanos(settings.seconds()),
          System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(settings.warmUpSeconds()));
    }
  }

  /** A running step: its requests and their counts. */
  private final class Step {
    private final Pace pace;
    private final Mix mix;
    private final Deque<Customer> waiting;
    private final Window window;
    private final StepTally tally;
    private final GeneratorCost cost;

    /**
     * @param waiting never runs out, because there are more customers than outstanding requests
     */
    Step(Pace pace, Mix mix, Deque<Customer> waiting, Window window) {
      this.pace = pace;
      this.mix = mix;
      this.waiting = waiting;
      this.window = window;
      tally =
          new StepTally(
              window.startNanos(),
              (int) TimeUnit.NANOSECONDS.toSeconds(window.endNanos() - window.startNanos()));
      cost = new GeneratorCost(window.startNanos());
    }

    /** Returns when no more requests are due, and each has been answered or has failed. */
    void run() throws IOException {
      loop.runUntil(this::sendDue, STEP_MILLIS_MAX);
    }

    /** Returns whether the step is over. Any thread may call this. */
    boolean sendDue() {
      synchronized (loop) {
        long now = System.nanoTime();
        long due = pace.takeDue(now, pool.outstanding());
        while (due != Pace.NOTHING) {
          send(due);
          due = pace.takeDue(now, pool.outstanding());
        }
        return pool.outstanding() == 0 && pace.isOver(now);
      }
    }

    private void send(long dueNanos) {
      cost.begun(dueNanos);
      Request request = new Request(dueNanos);
      if (!pool.send(settings.frontEnds().get(turn++ % settings.frontEnds().size()), request)) {
        waiting.addLast(request.customer);
        tally.notSent(request.kind, request);
      }
    }

    StepResult result(Double perSecond, Integer connections) {
      return new StepResult(
          perSecond,
          connections,
          window.startMillis(),
          settings.seconds(),
          tally.total(),
          tally.byKind(),
          tally.lag(),
          cost.microsPerRequest(),
          tally.perSecond());
    }

    /** The request of the customer whose turn it is. */
    private final class Request extends Exchange {
      private final RequestKind kind = mix.draw(random);
      private final Customer customer = waiting.removeFirst();

      Request(long dueNanos) {
        super(dueNanos);
      }

      @Override
      protected void write(ByteBuffer out, FrontEndAddress frontEnd) {
        if (kind == RequestKind.PLACE) {
          writer.writePlace(out, frontEnd, customer);
        } else {
          writer.writeRead(out, frontEnd, customer);
        }
      }

      @Override
      protected void answered(HttpAnswer answer, long nowNanos) {
        customer.learn(answer);
        waiting.addLast(customer);
        tally.answered(kind, this, answer, nowNanos);
      }

      @Override
      protected void failed(Failure failure) {
        waiting.addLast(customer);
        tally.failed(kind, this, failure);
      }
    }
  }

  @Override
  public void close() throws IOException {
    loop.close();
  }
}
