package grapevine.replica.loop;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.link.LinkMessage;
import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.time.VirtualTime;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaReply.QueryReply;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import grapevine.replica.input.PublishedCoreState;
import grapevine.replica.input.QueuedInput;
import grapevine.replica.status.ReplicaMetrics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Queries pass the event loop while it commits and writes the tables (R7). Lincheck cannot switch
 * threads inside SQLite, so this is a stress test: a seed chooses the queries, and the operating
 * system the interleaving. The assertions hold in every interleaving.
 */
@NullMarked
@Tag("slow")
@Timeout(300)
class QueryFastPathRaceTest {
  private static final MemberId ME = new MemberId("rm1", 1);
  private static final MemberId WRITER = new MemberId("rm2", 2);
  private static final int COMMITS = 200;
  private static final int BURST = 12;
  private static final int ROWS_PER_TABLE_WRITE = 5;
  private static final List<String> STATUSES = List.of("unknown", "PLACED", "ACCEPTED");

  private final VirtualTime time = new VirtualTime();
  @TempDir Path directory;

  /** Commit 2n + 1 places order n, and the next one accepts it. */
  @Test
  void every_answer_covers_its_token_and_shows_the_state_that_it_names() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (ReplicaDatabase database =
            ReplicaDatabase.open(directory, "rm1", () -> 1, ROWS_PER_TABLE_WRITE);
        QueryReaders readers =
            new QueryReaders(
                "rm1",
                database::newReader,
                new ReplicaMetrics(new ProcessMetrics(), time),
                1,
                time)) {
      readers.start();
      QueryFastPath path =
          new QueryFastPath(
              database::committedValue,
              active(),
              new UpdateProgressTracker(() -> 0, () -> {}),
              readers);
      Semaphore commitsDue = new Semaphore(0);
      Future<?> loop =
          threads.submit(
              () -> {
                for (int commit = 1; commit <= COMMITS; commit++) {
                  commitsDue.acquireUninterruptibly();
                  commit(database, commit);
                }
              });
      try {
        SplittableRandom random = new SplittableRandom(1);
        for (int commit = 1; commit <= COMMITS; commit++) {
          commitsDue.release();
          askUntilCommitted(path, commit, random, loop);
        }
      } finally {
        commitsDue.release(COMMITS);
        loop.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private void askUntilCommitted(
      QueryFastPath path, int commit, SplittableRandom random, Future<?> loop) throws Exception {
    boolean isCommitted;
    do {
      isCommitted = loop.isDone() || path.committedValue().get().get(WRITER) >= commit;
      List<Asked> burst = new ArrayList<>();
      for (int n = 0; n < BURST; n++) {
        int order = Math.max(0, (commit - 1) / 2 - random.nextInt(2));
        Asked asked = new Asked(order, commit - random.nextInt(2), new CompletableFuture<>());
        if (take(path, asked)) {
          burst.add(asked);
        } else {
          assertThat(!isCommitted && asked.seen == commit)
              .as("only a token that is ahead is left to the core")
              .isTrue();
        }
      }
      for (Asked asked : burst) {
        check(asked, (QueryReply) ((LinkMessage.Reply) asked.reply.get()).reply());
      }
    } while (!isCommitted);
  }

  private record Asked(int order, int seen, CompletableFuture<LinkMessage> reply) {}

  private boolean take(QueryFastPath path, Asked asked) {
    // As bytes, because only such a query is answered from the cache.
    Payload query = Payload.of(Json.bytes(new OrderQuery.GetOrder(orderId(asked.order), "g-ann")));
    ReplicaCall call =
        new ReplicaCall.QueryCall(1, new Token(valueAt(asked.seen), List.of(), 0), query, 100);
    List<LinkMessage> known = new ArrayList<>();
    boolean isTaken =
        path.take(
            QueuedInput.call(call, sent -> sent.forEach(asked.reply::complete), time.nanos()),
            known);
    known.forEach(asked.reply::complete);
    return isTaken;
  }

  private static void check(Asked asked, QueryReply reply) {
    assertThat(reply.outcome()).isEqualTo(CallOutcome.DONE);
    long shown = reply.valueTimestamp().get(WRITER);
    assertThat(shown).as("the commit that the answer names").isGreaterThanOrEqualTo(asked.seen);
    String status =
        Answer.in(reply.answer()) instanceof OrderQuery.FoundOrder found
            ? found.order().status()
            : "unknown";
    assertThat(status)
        .as("order %d at commit %d", asked.order, shown)
        .isEqualTo(STATUSES.get((int) Math.max(0, Math.min(2, shown - 2L * asked.order))));
  }

  private static void commit(ReplicaDatabase database, int commit) {
    int order = (commit - 1) / 2;
    boolean isNew = commit % 2 == 1;
    Hash128 call = isNew ? placing(order) : DerivedIds.callId("a-owner", "k" + order);
    Operation operation =
        isNew
            ? place(order)
            : new OrderCommand(
                orderId(order), "g-ann", ActorRole.RESTAURANT, OrderCommandKind.ACCEPT, null, 2);
    Update update =
        new Update(call.toCallId(), Token.EMPTY, commit, 0, Payload.of(Json.bytes(operation)));
    LogRecord record = new LogRecord(new Dot(WRITER, commit), update);
    database.append(record);
    database.value().apply(record);
    VectorTimestamp value = valueAt(commit);
    // A settled order's answer stays in the cache until a row invalidates it.
    database.save(List.of(), new Timestamps(value, VectorTimestamp.ZERO, value, 0, 0, commit));
    database.commit();
  }

  private static PlaceOrder place(int order) {
    List<QuotedLine> lines = List.of(new QuotedLine("i1", "Soup", 1, 500, 500, List.of()));
    return new PlaceOrder(
        orderId(order),
        "g-ann",
        placing(order),
        1,
        "r1",
        "Soups",
        FulfilmentType.COLLECTION,
        null,
        lines,
        500,
        0,
        0,
        0,
        0,
        500,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static Hash128 placing(int order) {
    return DerivedIds.callId("g-ann", "k" + order);
  }

  private static String orderId(int order) {
    return DerivedIds.orderId(placing(order));
  }

  private static VectorTimestamp valueAt(int commit) {
    return VectorTimestamp.ZERO.with(WRITER, commit);
  }

  private static PublishedCoreState active() {
    VectorTimestamp zero = VectorTimestamp.ZERO;
    List<Member> members = List.of(new Member(ME, Member.State.ACTIVE, "", 0, 0));
    return new PublishedCoreState(
        new ReplicaStateReport(ME, zero, zero, 0, 0, 0, 0, 0, 0, false, false, 0, members));
  }
}
