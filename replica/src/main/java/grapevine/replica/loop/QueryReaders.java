package grapevine.replica.loop;

import grapevine.common.link.LinkMessage;
import grapevine.common.time.HostClock;
import grapevine.database.DamagedRecordException;
import grapevine.database.QueryReader;
import grapevine.ordering.answer.QueryResult;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaReply.QueryReply;
import grapevine.protocol.ReplicaStatus;
import grapevine.replica.input.Caller;
import grapevine.replica.input.InFlightCalls;
import grapevine.replica.process.ShutdownWait;
import grapevine.replica.status.OverloadDetector;
import grapevine.replica.status.ReplicaMetrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that answer queries. Each reader thread has its own read-only connection, so that no
 * query delays the event loop. A reader thread gets a query only after the state that the query
 * needs is committed, and answers from that state or a newer one.
 */
public final class QueryReaders implements AutoCloseable {
  /** At least two, so that one long query does not hold up all others. */
  static final int READERS =
      Math.max(2, Math.min(16, Runtime.getRuntime().availableProcessors() / 2));

  static final int WAITING_MAX = 8192;
  private static final int BATCH_MAX = 16;
  private static final long IDLE_MILLIS = 2_000;
  private static final int PAUSES = 3;
  private static final Logger LOG = LoggerFactory.getLogger(QueryReaders.class);

  private record QueuedQuery(InFlightCalls.Origin origin, Payload query, long sinceNanos) {}

  private final ArrayBlockingQueue<QueuedQuery> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final ReplicaMetrics metrics;
  private final long waitNanosMax;
  private final HostClock clock;
  private final List<QueryReader> readers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final OverloadDetector gauge = new OverloadDetector();
  private volatile Consumer<DamagedRecordException> onDamage = damage -> {};
  private volatile boolean isStopping;

  public QueryReaders(
      String name,
      Supplier<QueryReader> opener,
      ReplicaMetrics metrics,
      long waitNanosMax,
      HostClock clock) {
    this.waitNanosMax = waitNanosMax;
    this.clock = clock;
    this.metrics = metrics;
    for (int i = 1; i <= READERS; i++) {
      QueryReader reader = opener.get();
      readers.add(reader);
      Thread thread = new Thread(() -> run(reader), name + "-reader-" + i);
      thread.setDaemon(true);
      threads.add(thread);
    }
  }

  /** Sets the listener for damaged rows. It is called on a reader's thread. */
  public void onDamage(Consumer<DamagedRecordException> told) {
    onDamage = told;
  }

  public void start() {
    threads.forEach(Thread::start);
  }

  /** Returns false if too many queries wait, or the oldest has waited too long. */
  boolean offer(InFlightCalls.Origin origin, Payload query) {
    long nowNanos = clock.nanos();
    return oldestWaitNanos(nowNanos) <= waitNanosMax
        && waiting.offer(new QueuedQuery(origin, query, nowNanos));
  }

  /** Adds the reply if the answer is remembered, so that no reader has to wake. */
  boolean recall(InFlightCalls.Origin origin, Payload query, List<LinkMessage> replies) {
    // All readers share one memory.
    Optional<QueryResult> known = isStopping ? Optional.empty() : readers.get(0).recall(query);
    known.ifPresent(result -> replies.add(counted(origin, done(origin.call(), result))));
    return known.isPresent();
  }

  public int length() {
    return waiting.size();
  }

  /** The load, measured by how long queries wait for a reader. */
  public ReplicaStatus status(long nowNanos) {
    return gauge.measure(nowNanos, oldestWaitNanos(nowNanos));
  }

  private long oldestWaitNanos(long nowNanos) {
    QueuedQuery oldest = waiting.peek();
    return oldest == null ? 0 : nowNanos - oldest.sinceNanos;
  }

  /** Drops the waiting queries. No answer is sent after this returns. */
  @Override
  public void close() {
    isStopping = true;
    threads.forEach(Thread::interrupt);
    threads.forEach(ShutdownWait::await);
  }

  /**
   * Stops answering without waiting for the threads, for example after a disk failure. Answers that
   * are not sent yet are dropped.
   */
  public void stop() {
    isStopping = true;
  }

  private void run(QueryReader reader) {
    try (reader) {
      List<QueuedQuery> batch = new ArrayList<>();
      long pauseNanos = 0;
      while (!isStopping) {
        batch.clear();
        QueuedQuery first = waiting.poll(pauseNanos, TimeUnit.NANOSECONDS);
        if (first == null) {
          pauseNanos = readAhead(reader);
        } else {
          long nowNanos = clock.nanos();
          gauge.record(nowNanos, nowNanos - first.sinceNanos);
          metrics.queriesTaken(nowNanos - first.sinceNanos);
          batch.add(first);
          waiting.drainTo(batch, BATCH_MAX - 1);
          answer(reader, batch);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns how long to pause. That is longer than the reading took, because after a start
   * everything else on the machine is busy as well.
   */
  private long readAhead(QueryReader reader) {
    long beganNanos = clock.nanos();
    try {
      if (reader.readAhead()) {
        return PAUSES * (clock.nanos() - beganNanos);
      }
    } catch (RuntimeException e) {
      // Whoever asks for the restaurant finds the damage, and has it repaired.
      LOG.warn("cannot preload the restaurants: {}", e.getMessage());
    }
    return TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
  }

  private void answer(QueryReader reader, List<QueuedQuery> batch) {
    Map<Caller, List<LinkMessage>> replies = new LinkedHashMap<>();
    for (QueuedQuery query : batch) {
      QueryReply reply = answer(reader, query);
      replies
          .computeIfAbsent(query.origin.caller(), caller -> new ArrayList<>())
          .add(counted(query.origin, reply));
    }
    release(reader);
    replies.forEach(
        (caller, answers) -> {
          if (!isStopping) {
            caller.send(answers);
          }
        });
  }

  private static void release(QueryReader reader) {
    try {
      reader.release();
    } catch (RuntimeException e) {
      LOG.warn("cannot release a database read snapshot", e);
    }
  }

  private QueryReply answer(QueryReader reader, QueuedQuery query) {
    long call = query.origin.call();
    if (query.origin.deadlineNanos() - clock.nanos() <= 0) {
      metrics.countLate();
      return QueryReply.refused(call, CallOutcome.BUSY, 0);
    }
    try {
      return done(call, reader.answerNext(query.query));
    } catch (DamagedRecordException e) {
      // Another replica manager can answer, and the row is repaired here.
      LOG.warn("a query could not be answered: {}", e.getMessage());
      onDamage.accept(e);
      return QueryReply.refused(call, CallOutcome.FAILED, 0);
    } catch (RuntimeException e) {
      // Another replica manager may be able to answer. This failure does not affect the writer
      // here.
      LOG.warn("a query could not be answered", e);
      return QueryReply.refused(call, CallOutcome.FAILED, 0);
    }
  }

  private static QueryReply done(long call, QueryResult result) {
    return new QueryReply(
        call,
        CallOutcome.DONE,
        result.answer(),
        result.valueTimestamp(),
        result.lamport(),
        result.durability());
  }

  private LinkMessage counted(InFlightCalls.Origin origin, QueryReply reply) {
    metrics.replied(reply);
    metrics.took(origin);
    return new LinkMessage.Reply(reply);
  }
}
