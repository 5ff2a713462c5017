package grapevine.benchmark.micro;

import grapevine.database.Folders;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderQuery;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The command {@code grapevine bench lookups}. It measures the replica manager's queries. The front
 * end's work and the basket of a caller do not grow with the shop, so a whole request has a ratio
 * closer to 1.
 */
@NullMarked
@Command(
    name = "lookups",
    mixinStandardHelpOptions = true,
    description =
        "Compare the CPU time of a caller's lookup and of searches with 300 and with 30,000 orders.")
public final class LookupsCommand implements Callable<Integer> {
  private static final int FEW_ORDERS = 300;
  private static final int MANY_ORDERS = 30_000;
  private static final int WARM_UP_ROUNDS = 100;
  private static final int ROUNDS = 101;
  private static final int RESTARTS = 7;
  private static final Viewer OPERATOR = new Viewer("a-operator", "a-operator", Role.OPERATOR);

  /**
   * @param text as the front end passes it on
   * @param otherQueries those that the same request asks
   */
  private record Search(String name, String text, List<Query<?>> otherQueries) {}

  private static final List<Search> SEARCHES =
      List.of(
          new Search(
              "a caller",
              "342000",
              List.of(
                  new OrderQuery.ListOrders("g-caller", Query.MAX_LIMIT, null),
                  new OrderQuery.GetOrder(LookupShop.oldestOrderId(), OPERATOR))),
          new Search("telephone number", LookupShop.REGULAR.phone(), List.of()),
          new Search(
              "short receipt number",
              OrderNumber.of(LookupShop.oldestOrderId()) + "-R1",
              List.of()),
          new Search("name", LookupShop.REGULAR.name(), List.of()));

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    Path folder = Files.createTempDirectory("grapevine-lookups");
    try (LookupShop few = new LookupShop(folder.resolve("few"), FEW_ORDERS);
        LookupShop many = new LookupShop(folder.resolve("many"), MANY_ORDERS)) {
      for (int round = 0; round < WARM_UP_ROUNDS; round++) {
        SEARCHES.forEach(search -> List.of(few, many).forEach(shop -> cpuNanos(shop, search)));
      }
      print("%-39s %10s %10s %6s".formatted("median CPU time, ms", "300", "30,000", "ratio"));
      for (Search search : SEARCHES) {
        compare(search, few, many, false);
        compare(search, few, many, true);
      }
    } finally {
      Folders.delete(folder);
    }
    return 0;
  }

  /** The shops take turns, so that a change of the machine's speed affects both. */
  private void compare(Search search, LookupShop few, LookupShop many, boolean restarts) {
    int rounds = restarts ? RESTARTS : ROUNDS;
    long[] ofFew = new long[rounds];
    long[] ofMany = new long[rounds];
    for (int round = 0; round < rounds; round++) {
      if (restarts) {
        few.restart();
        many.restart();
      }
      ofFew[round] = cpuNanos(few, search);
      ofMany[round] = cpuNanos(many, search);
    }
    double fewMillis = medianMillis(ofFew);
    double manyMillis = medianMillis(ofMany);
    String when = restarts ? "after a restart" : "warm";
    print(
        String.format(
            Locale.ROOT,
            "%-22s %-16s %10.2f %10.2f %6.2f",
            search.name,
            when,
            fewMillis,
            manyMillis,
            manyMillis / fewMillis));
  }

  private static long cpuNanos(LookupShop shop, Search search) {
    Query<?> query =
        new OrderQuery.ListSearchCandidates(
            LookupShop.RESTAURANT, OPERATOR, search.text, Long.MIN_VALUE, Query.MAX_LIMIT, null);
    long beganNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    Answer answer = shop.answer(query);
    search.otherQueries.forEach(shop::answer);
    long tookNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNanos;
    if (((OrderQuery.FoundOrders) answer)
        .page().items().stream()
            .noneMatch(order -> order.id().equals(LookupShop.oldestOrderId()))) {
      throw new IllegalStateException("the search for " + search.text + " missed the oldest order");
    }
    return tookNanos;
  }

  private static double medianMillis(long[] nanos) {
    Arrays.sort(nanos);
    return nanos[nanos.length / 2] / 1e6;
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
  }
}
