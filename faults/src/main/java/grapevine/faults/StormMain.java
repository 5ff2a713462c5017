package grapevine.faults;

import grapevine.faults.storm.FaultInjector;
import grapevine.faults.storm.FaultKind;
import grapevine.faults.storm.FaultSchedule;
import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import grapevine.faults.storm.Liveness;
import grapevine.faults.storm.Machines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The part of {@code faults/storm.sh} that runs once the shop is open. The script explains and
 * checks the options.
 */
@Command(name = "grapevine check storm", description = "Is run by faults/storm.sh.")
@NullMarked
final class StormMain extends AbstractCheckCommand {
  @Option(names = "--world", required = true)
  private Path world;

  @Option(names = "--script", required = true)
  private Path script;

  @Option(names = "--owner", required = true)
  private String owner;

  @Option(names = "--password", required = true)
  private String password;

  @Option(names = "--stripe-url", required = true)
  private String stripeUrl;

  @Option(names = "--stripe-key", required = true)
  private String stripeKey;

  @Option(names = "--history", required = true)
  private Path historyFile;

  @Option(names = "--seed", required = true)
  private long seed;

  @Option(names = "--rate", required = true)
  private int rate;

  @Option(names = "--faults", required = true, split = ",")
  private List<FaultKind> kinds;

  @Option(names = "--style", required = true)
  private FaultSchedule.Style style;

  /** Minutes if the faults overlap, otherwise cycles. */
  @Parameters private int count;

  @Override
  boolean check() throws InterruptedException {
    System.setProperty("javax.net.ssl.trustStore", world.resolve("trusted.p12").toString());
    System.setProperty("javax.net.ssl.trustStorePassword", "changeit");
    try {
      Optional<Findings> orders = run(new History(historyFile));
      StormVerdict verdict = new StormVerdict(History.read(historyFile));
      print(verdict.lines());
      if (style != FaultSchedule.Style.OVERLAPPING) {
        orders.ifPresent(found -> print(List.of(count + " cycles, " + found.lastLine())));
      }
      return verdict.isGood();
    } catch (IOException e) {
      throw new CannotRunException("cannot keep the history in " + historyFile + ": " + e);
    }
  }

  /** Empty if the storm broke off. What has happened until then is still worth a verdict. */
  private Optional<Findings> run(History history) throws InterruptedException {
    history.add(new Line.Begin(seed, kinds));
    Machines machines = new Machines(world, script);
    FaultInjector injector =
        new FaultInjector(
            new FaultSchedule(seed, kinds, style), machines, history, System.err::println);
    try {
      StormShop shop = new StormShop(machines, history, owner, password);
      StripeStandInClient standIn =
          new StripeStandInClient(stripeUrl, stripeKey, StormShop.PATIENCE);
      return new StormRun(shop, seed, kinds).go(rate, standIn, () -> inject(injector, history));
    } catch (CannotRunException | Machines.Failure e) {
      history.finding(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private void inject(FaultInjector injector, History history) throws InterruptedException {
    long end = history.now() + TimeUnit.MINUTES.toMillis(count);
    boolean isTimed = style == FaultSchedule.Style.OVERLAPPING;
    for (int cycle = 0; isTimed ? history.now() < end : cycle < count; cycle++) {
      injector.burst();
    }
    injector.calm(Liveness.LIMIT_MILLIS + 1_000);
    System.err.println("the faults are over; reading everything back");
  }
}
