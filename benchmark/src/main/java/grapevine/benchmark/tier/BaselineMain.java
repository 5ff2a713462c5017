package grapevine.benchmark.tier;

import grapevine.common.HostPort;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a {@link BaselineOrderService} until the process is killed. */
@Command(
    name = "tier",
    mixinStandardHelpOptions = true,
    description = "Place and read orders over HTTP/JSON, stored in Redis or PostgreSQL.")
public final class BaselineMain implements Callable<Integer> {
  enum Store {
    redis,
    postgresql
  }

  @Parameters(paramLabel = "STORE", description = "One of: ${COMPLETION-CANDIDATES}.")
  private Store kind;

  @Option(
      names = "--port",
      required = true,
      description = "Listen on this port of 127.0.0.1; 0 chooses a free one.")
  private int port;

  @Option(
      names = "--store",
      required = true,
      paramLabel = "HOST:PORT",
      split = ",",
      description =
          "Address of the store's server. Of several PostgreSQL servers, it finds the primary.")
  private List<HostPort> addresses;

  @Option(
      names = "--copies",
      description = "How many servers the store has. Default: ${DEFAULT-VALUE}")
  private int copies = 3;

  public static void main(String[] args) {
    System.exit(
        new CommandLine(new BaselineMain())
            .registerConverter(HostPort.class, HostPort::parse)
            .execute(args));
  }

  @Override
  public Integer call() throws InterruptedException {
    BaselineOrderService tier = new BaselineOrderService(new HostPort("127.0.0.1", port), open());
    CountDownLatch ended = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(tier::close, "shutdown"));
    System.out.println("ready at http://127.0.0.1:" + tier.port());
    ended.await();
    return 0;
  }

  private OrderStore open() {
    return switch (kind) {
      case redis -> new RedisOrders(addresses.get(0), BaselineOrderService.WORKERS, copies > 1);
      case postgresql -> new PostgresOrders(addresses, BaselineOrderService.WORKERS);
    };
  }
}
