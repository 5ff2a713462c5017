package grapevine.benchmark.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates the customers for the load, and the orders that they read. */
@Command(
    name = "customers",
    mixinStandardHelpOptions = true,
    description = "Place orders for some customers, read one of each back, and list the customers.")
public final class CreateTestCustomersMain implements Callable<Integer> {
  @Option(names = "--url", required = true, description = "The system's base URL.")
  private URI url;

  @Option(names = "--body", required = true, description = "The file with an order.")
  private Path body;

  @Option(names = "--output", required = true, description = "The file to list them in.")
  private Path output;

  @Option(
      names = "--known",
      description =
          "The customers of another system. Their guests and tokens are sent here too, so that both"
              + " systems get the same requests. Default: new customers.")
  private Path known;

  @Option(names = "--guests", description = "Number of customers (default: ${DEFAULT-VALUE}).")
  private int guests = 64;

  @Option(names = "--orders", description = "Orders of each customer (default: ${DEFAULT-VALUE}).")
  private int orders = 32;

  @Option(
      names = "--copies",
      description = "How many copies the system keeps (default: ${DEFAULT-VALUE}).")
  private int copies = 3;

  public static void main(String[] args) {
    System.exit(
        new CommandLine(new CreateTestCustomersMain())
            .setExecutionExceptionHandler(
                (failure, command, parsed) -> {
                  System.err.println("customers: " + failure.getMessage());
                  return CommandLine.ExitCode.SOFTWARE;
                })
            .execute(args));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    SetupRequests calls = new SetupRequests(url);
    String order = Files.readString(body).strip();
    List<String> lines = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(SetupRequests.AT_ONCE);
    try {
      List<Future<Customer>> made = new ArrayList<>();
      for (Customer customer : customers()) {
        made.add(threads.submit(() -> calls.withOrders(customer, orders, order, copies > 1)));
      }
      for (Future<Customer> customer : made) {
        lines.add(customer.get().toString());
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e);
    } finally {
      threads.shutdownNow();
    }
    Files.write(output, lines);
    return 0;
  }

  private List<Customer> customers() throws IOException {
    if (known == null) {
      return Collections.nCopies(guests, new Customer("", "", List.of()));
    }
    return Files.readAllLines(known).stream().map(Customer::parse).toList();
  }
}
