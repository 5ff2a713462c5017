package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.JsonSubtypeNames;
import grapevine.database.GeneratedRecords.Side;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import grapevine.ordering.OperationTypes;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.EndSession;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.secondfactor.CountWrongCode;
import grapevine.ordering.secondfactor.UseCode;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * R10, R20, R23 and invariant 22, for every pair of operations that there is: a replica manager
 * that executed them in one order, and one that executed them in the other, are the same to
 * everybody. Forced ones have one order; a causal one may come before, between or after them.
 */
class ConcurrentOperationsTest {
  private static final int SEEDS_PER_PAIR = Integer.getInteger("grapevine.pair.seeds", 2);
  private static final int BEFORE = 8;
  private static final int MANY = 14;
  private static final int INTERLEAVINGS = 200;
  private static final int SEEDS_OF_COPIES = 10;
  private static final int SEEDS_ON_DISK = 20;
  private static final int QUICK_SEEDS_ON_DISK = 3;

  @TempDir Path directory;

  @Test
  void every_operation_has_a_generator() {
    assertThat(OperationKinds.all())
        .as(
            "a generator in OperationKinds for each operation, and a query in SampleQueries that shows it")
        .containsExactlyInAnyOrderElementsOf(
            OperationTypes.ALL.stream()
                .<Class<? extends Operation>>map(OperationType::type)
                .toList());
  }

  /** A kind without a rule would be stored, but never have an effect. */
  @Test
  void every_operation_has_a_rule() {
    List<Class<? extends Operation>> without = new ArrayList<>(OperationKinds.all());
    without.removeIf(ConcurrentOperationsTest::hasRule);
    assertThat(without)
        .as(
            "neither forced nor indexed; only the end of a session and the attempts at a code are found by their call ids")
        .containsExactlyInAnyOrder(EndSession.class, UseCode.class, CountWrongCode.class);
  }

  private static boolean hasRule(Class<? extends Operation> kind) {
    for (long seed = 0; seed < 50; seed++) {
      GeneratedRecords records = new GeneratedRecords(new SplittableRandom(seed));
      OrderingState state = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
      byte[] decided = state.decide(records.next(new Side(kind, true))).result().bytes();
      boolean isDecided =
          !(Json.readOwn(decided, ForcedResult.class) instanceof ForcedResult.NotUnderstood);
      IndexEntry indexEntry = IndexEntry.of(records.next(new Side(kind, false)));
      if (isDecided || indexEntry.kind() != OperationKind.IGNORED) {
        return true;
      }
    }
    return false;
  }

  @Test
  void every_query_that_shows_operations_is_asked() {
    List<String> asked =
        SampleQueries.all().stream().map(query -> query.getClass().getName()).distinct().toList();
    List<String> all = JsonSubtypeNames.records(Query.class).stream().map(Class::getName).toList();
    assertThat(asked).containsExactlyInAnyOrderElementsOf(all);
  }

  /** Else the property would hold of an operation because nobody looks at what it does. */
  @Test
  @Tag("slow")
  void what_each_operation_does_is_seen() {
    List<Side> unseen = new ArrayList<>(Side.usual());
    for (long seed = 0; seed < 200 && !unseen.isEmpty(); seed++) {
      GeneratedRecords records = new GeneratedRecords(new SplittableRandom(seed));
      List<LogRecord> before = records.some(BEFORE);
      OneReplica.State base = stateAfter(before);
      unseen.removeIf(
          side -> {
            List<LogRecord> then = List.of(records.branch().next(side));
            return !executed(OneReplica::new, before, then).state().answersAs(base);
          });
    }
    assertThat(unseen).isEmpty();
  }

  /**
   * Each operation meets its neighbours in the list. All queries are asked, also those that were
   * unaffected.
   */
  @Test
  void sample_pairs_of_operations_commute() {
    PairRound round = new PairRound(OneReplica::new, Side.usual(), 1);
    assertThat(round.firstDifference(replicas -> OneReplica.QUERIES)).isEmpty();
  }

  @Test
  @Tag("long")
  void every_pair_of_operations_commutes() {
    assertThat(differenceInPairs(OneReplica::new, Side.usual(), SEEDS_PER_PAIR)).isEmpty();
  }

  /** Includes causal operations that arrive as forced ones, and the reverse. */
  @Test
  @Tag("long")
  void every_pair_of_operations_commutes_however_they_arrive() {
    assertThat(differenceInPairs(OneReplica::new, Side.all(), 1)).isEmpty();
  }

  @Test
  @Tag("long")
  void a_value_in_which_the_first_of_a_call_id_stays_is_found_out() {
    assertThat(differenceInPairs(OneReplica.FirstStays::new, Side.usual(), SEEDS_PER_PAIR))
        .isPresent();
  }

  @Test
  void a_value_that_lists_what_came_last_first_is_found_out() {
    assertThat(differenceInPairs(OneReplica.ListsAsTheyCame::new, Side.usual(), SEEDS_PER_PAIR))
        .isPresent();
  }

  /** The tests of all pairs rely on this when they skip queries. */
  @Test
  @Tag("long")
  void a_query_whose_reads_are_unaffected_keeps_its_answer() {
    GeneratedRecords records = new GeneratedRecords(new SplittableRandom(1));
    List<LogRecord> before = records.some(BEFORE);
    OneReplica base = executed(OneReplica::new, before, List.of());
    QueryReads reads = new QueryReads(base);
    Set<OneReplica.Exchange> answersBefore = Set.copyOf(base.answers(OneReplica.QUERIES));
    for (Side side : Side.usual()) {
      OneReplica later = executed(OneReplica::new, before, List.of(records.branch().next(side)));
      List<Payload> skipped = new ArrayList<>(OneReplica.QUERIES);
      skipped.removeAll(reads.affectedIn(List.of(later)));
      assertThat(later.answers(skipped)).as("%s", side).allMatch(answersBefore::contains);
    }
  }

  /** The tests of all pairs rely on this when they execute the earlier records only once. */
  @Test
  @Tag("long")
  void a_copy_goes_on_like_its_original() {
    for (long seed = 1; seed <= SEEDS_OF_COPIES; seed++) {
      GeneratedRecords records = new GeneratedRecords(new SplittableRandom(seed));
      List<LogRecord> before = records.some(BEFORE);
      List<LogRecord> then = records.some(BEFORE);
      OneReplica copy = continued(executed(OneReplica::new, before, List.of()), then);
      assertThat(copy.state())
          .as("seed %d", seed)
          .isEqualTo(executed(OneReplica::new, before, then).state());
    }
  }

  @Test
  @Tag("long")
  void any_order_of_many_operations_with_some_of_them_again_gives_the_same_state() {
    for (long seed = 1; seed <= INTERLEAVINGS; seed++) {
      GeneratedRecords records = new GeneratedRecords(new SplittableRandom(seed));
      List<LogRecord> all = records.some(MANY);
      List<LogRecord> other = records.reordered(all);
      assertThat(stateAfter(other)).as("seed %d: %s", seed, other).isEqualTo(stateAfter(all));
    }
  }

  /** Stops at the first pair whose order matters, and describes it. */
  private static Optional<String> differenceInPairs(
      Supplier<OneReplica> newReplica, List<Side> sides, int seedsPerPair) {
    return IntStream.range(0, seedsPerPair * sides.size())
        .parallel()
        .mapToObj(seed -> new PairRound(newReplica, sides, seed).firstDifference())
        .filter(Optional::isPresent)
        .findAny()
        .map(Optional::orElseThrow);
  }

  private static OneReplica executed(
      Supplier<OneReplica> newReplica, List<LogRecord> before, List<LogRecord> then) {
    OneReplica replica = newReplica.get();
    before.forEach(replica::execute);
    then.forEach(replica::execute);
    return replica;
  }

  private static OneReplica continued(OneReplica base, List<LogRecord> then) {
    OneReplica replica = base.copy();
    then.forEach(replica::execute);
    return replica;
  }

  private static OneReplica.State stateAfter(List<LogRecord> records) {
    return executed(OneReplica::new, List.of(), records).state();
  }

  /** The same in files: some written, some executed again from the log, some on a copy only. */
  @Test
  void restarts_and_snapshots_change_nothing() {
    assertSameOnDisk(1, QUICK_SEEDS_ON_DISK);
  }

  @Test
  @Tag("long")
  void restarts_and_snapshots_change_nothing_with_more_seeds() {
    assertSameOnDisk(QUICK_SEEDS_ON_DISK + 1, SEEDS_ON_DISK);
  }

  private void assertSameOnDisk(long firstSeed, long lastSeed) {
    for (long seed = firstSeed; seed <= lastSeed; seed++) {
      GeneratedRecords records = new GeneratedRecords(new SplittableRandom(seed));
      List<LogRecord> all = records.some(MANY);
      DurableReplica replica = new DurableReplica(directory.resolve("seed" + seed));
      OneReplica.State durable = replica.executed(records.reordered(all));
      assertThat(durable).as("seed %d: %s", seed, all).isEqualTo(stateAfter(all));
    }
  }

  /**
   * Pairs each operation with the one that is {@code seed} places further in the list, so as many
   * consecutive seeds as there are operations cover all pairs. The pairs of a round follow the same
   * earlier records, so that these are executed, and the reads of the queries recorded, only once.
   */
  private static final class PairRound {
    private final List<Side> sides;
    private final int seed;
    private final SplittableRandom random;
    private final GeneratedRecords records;
    private final List<LogRecord> before;
    private final OneReplica base;

    PairRound(Supplier<OneReplica> newReplica, List<Side> sides, int seed) {
      this.sides = sides;
      this.seed = seed;
      this.random = new SplittableRandom(seed);
      this.records = new GeneratedRecords(random);
      this.before = records.some(BEFORE);
      this.base = executed(newReplica, before, List.of());
    }

    /** Asks only the queries that read something that the pair has changed. */
    Optional<String> firstDifference() {
      return firstDifference(new QueryReads(base)::affectedIn);
    }

    Optional<String> firstDifference(Function<List<OneReplica>, List<Payload>> queriesFor) {
      for (int i = 0; i < sides.size(); i++) {
        int partner = (i + seed) % sides.size();
        if (isLeftToItsMirror(i, partner)) {
          continue;
        }
        List<List<LogRecord>> orders = ordersOf(sides.get(i), sides.get(partner));
        List<OneReplica> replicas = orders.stream().map(order -> continued(base, order)).toList();
        List<Payload> queries = queriesFor.apply(replicas);
        List<OneReplica.State> states = replicas.stream().map(each -> each.state(queries)).toList();
        if (!states.stream().allMatch(states.get(0)::equals)) {
          return Optional.of(
              "seed %d: after %s, the orders %s give %s".formatted(seed, before, orders, states));
        }
      }
      return Optional.empty();
    }

    /**
     * The pairs (a, b) and (b, a) test the same two orders, unless both operations are forced. So
     * the passes over all pairs use them alternately.
     */
    private boolean isLeftToItsMirror(int first, int second) {
      boolean areForced = sides.get(first).isForced() && sides.get(second).isForced();
      boolean isEvenPass = seed / sides.size() % 2 == 0;
      return !areForced && (isEvenPass ? first > second : first < second);
    }

    private List<List<LogRecord>> ordersOf(Side first, Side second) {
      GeneratedRecords pair = records.branch();
      LogRecord one = pair.next(first);
      // In a third of the pairs, both have the same call id.
      LogRecord other =
          random.nextInt(3) == 0 ? pair.next(second, one.callId()) : pair.next(second);
      if (!first.isForced() || !second.isForced()) {
        return List.of(List.of(one, other), List.of(other, one));
      }
      LogRecord causal = pair.next(new Side(PlaceOrder.class, false), one.callId());
      return List.of(
          List.of(causal, one, other),
          List.of(one, causal, other, one),
          List.of(one, other, causal));
    }
  }
}
