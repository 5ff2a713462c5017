package grapevine.benchmark.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads confirmed orders back from a system, each as the customer who placed it. */
@NullMarked
@Command(
    name = "missing",
    mixinStandardHelpOptions = true,
    description = "Print the ids of the confirmed orders that a system does not have.")
public final class FindMissingOrdersMain implements Callable<Integer> {
  @Option(names = "--url", required = true, description = "The system's base URL.")
  private URI url;

  @Parameters(paramLabel = "FILE", description = "Lines with a guest, a token and order ids.")
  private Path confirmed;

  private record Lookup(String id, Future<Boolean> isFound) {}

  public static void main(String[] args) {
    System.exit(new CommandLine(new FindMissingOrdersMain()).execute(args));
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      List<Customer> customers =
          Files.readAllLines(confirmed).stream().map(Customer::parse).toList();
      missing(url, customers).forEach(System.out::println);
      return 0;
    } catch (IOException e) {
      System.err.println("missing: " + e.getMessage());
      return CommandLine.ExitCode.SOFTWARE;
    }
  }

  /**
   * If two orders were confirmed with the same id, the system has only one of them, so that id is
   * missing once.
   *
   * @throws IOException if the system neither shows an order nor says that it is unknown
   */
  static List<String> missing(URI url, List<Customer> customers)
      throws IOException, InterruptedException {
    SetupRequests calls = new SetupRequests(url);
    ExecutorService threads = Executors.newFixedThreadPool(SetupRequests.AT_ONCE);
    try {
      List<Lookup> lookups = new ArrayList<>();
      for (Customer customer : customers) {
        for (String id : customer.orders()) {
          lookups.add(new Lookup(id, threads.submit(() -> calls.has(customer, id))));
        }
      }
      Set<String> seen = new HashSet<>();
      List<String> missing = new ArrayList<>();
      for (Lookup lookup : lookups) {
        if (!lookup.isFound().get() || !seen.add(lookup.id())) {
          missing.add(lookup.id());
        }
      }
      return missing;
    } catch (ExecutionException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      threads.shutdownNow();
    }
  }
}
