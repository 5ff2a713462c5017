package grapevine.benchmark.compare;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.Call;
import grapevine.api.internal.CurrentSession;
import grapevine.api.internal.FrontEndFailover;
import grapevine.api.internal.RequestFailed;
import grapevine.api.internal.Session;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Places orders at a steady rate, whether or not earlier ones have been answered. Each goes through
 * the client library's fail-over. The library's public class cannot be used, because it first asks
 * for a guest, which the baseline service does not know.
 */
@NullMarked
@Command(
    name = "steady",
    mixinStandardHelpOptions = true,
    description = "Place orders at a steady rate, and list how each has ended.")
public final class SteadyLoadMain implements Callable<Integer> {
  /** The client library's default for one try. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Option(names = "--system", required = true, description = "The system's name in the list.")
  private String system;

  @Option(names = "--urls", required = true, split = ",", description = "Tried in this sequence.")
  private List<String> urls;

  @Option(names = "--customers", required = true, description = "The file with the customers.")
  private Path customersFile;

  @Option(names = "--body", required = true, description = "The file with an order.")
  private Path bodyFile;

  @Option(names = "--rate", required = true, description = "Orders a second.")
  private int rate;

  @Option(names = "--seconds", required = true, description = "How long to place orders.")
  private int seconds;

  @Option(names = "--outcomes", required = true, description = "The file to list all orders in.")
  private Path outcomesFile;

  @Option(
      names = "--confirmed",
      required = true,
      description = "The file to list the confirmed orders in, with their customers.")
  private Path confirmedFile;

  public static void main(String[] args) {
    System.exit(new CommandLine(new SteadyLoadMain()).execute(args));
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    List<Customer> customers =
        Files.readAllLines(customersFile).stream().map(Customer::parse).toList();
    List<Future<OrderOutcome>> placed =
        placeAll(
            customers.stream().map(this::clientOf).toList(),
            Json.read(Files.readString(bodyFile), JsonNode.class));
    List<String> outcomes = new ArrayList<>();
    List<String> confirmed = new ArrayList<>();
    for (int i = 0; i < placed.size(); i++) {
      OrderOutcome outcome = placed.get(i).get();
      outcomes.add(outcome.line());
      if (outcome.isConfirmed()) {
        // With the token from before the load, because a read with the token of a lost order would
        // wait for it, and not say that it is unknown.
        Customer customer = customers.get(i % customers.size());
        confirmed.add(
            new Customer(customer.guest(), customer.token(), List.of(outcome.id())).toString());
      }
    }
    Files.write(outcomesFile, outcomes);
    Files.write(confirmedFile, confirmed);
    return 0;
  }

  private FrontEndFailover clientOf(Customer customer) {
    CurrentSession session = new CurrentSession();
    session.replace(Session.EMPTY.withGuest(customer.guest()).withCausalToken(customer.token()));
    return new FrontEndFailover(
        urls.stream().map(HttpUrl::get).toList(),
        session,
        TIMEOUT,
        FrontEndFailover.SILENT,
        FrontEndFailover.SILENT,
        FrontEndFailover.Pause.SLEEPING);
  }

  /** The clients take turns. The rate and the library's timeouts limit the number of threads. */
  private List<Future<OrderOutcome>> placeAll(List<FrontEndFailover> clients, JsonNode order)
      throws InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Future<OrderOutcome>> placed = new ArrayList<>();
    long beganNanos = System.nanoTime();
    System.out.println("began " + System.currentTimeMillis());
    for (int i = 0; i < rate * seconds; i++) {
      TimeUnit.NANOSECONDS.sleep(
          beganNanos + TimeUnit.SECONDS.toNanos(i) / rate - System.nanoTime());
      FrontEndFailover client = clients.get(i % clients.size());
      placed.add(threads.submit(() -> place(client, order)));
    }
    threads.shutdown();
    return placed;
  }

  private OrderOutcome place(FrontEndFailover client, JsonNode order) {
    long sentMillis = System.currentTimeMillis();
    try {
      JsonNode answer =
          client.send(Call.write("/v1/orders", order, UUID.randomUUID().toString())).json();
      int copies = SetupRequests.isOnOneDisk(answer) ? 1 : 2;
      return new OrderOutcome(
          system, sentMillis, System.currentTimeMillis(), copies, answer.path("id").asText());
    } catch (RequestFailed e) {
      return new OrderOutcome(
          system, sentMillis, System.currentTimeMillis(), 0, e.problem().code());
    }
  }
}
