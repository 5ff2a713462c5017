package grapevine.faults;

import grapevine.common.security.SecretFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code grapevine check pay}. */
@Command(
    name = "grapevine check pay",
    description = {
      "Customers pay online, a kitchen cooks or rejects the orders, and its owner issues refunds. At the end the "
          + "ledger of the Stripe stand-in must match every response that they got. The check opens "
          + "a restaurant in Ireland, so run it only on a test cluster with --country IE, as faults/pay.sh does.",
      ""
    },
    footer = {
      "",
      "Exit codes: 0 nothing is wrong; 1 money was taken twice, lost or kept without food,",
      "or too few orders were paid; 2 wrong arguments."
    })
public final class PaymentCheckMain extends AbstractCheckCommand {
  private static final int CUSTOMERS = 12;

  /** Long enough for hashing the owner's password. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(25);

  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(
      names = "--cluster-key",
      required = true,
      paramLabel = "FILE",
      description = "the cluster's key, needed to switch online payments on")
  private Path clusterKey;

  @Option(
      names = "--stripe-url",
      required = true,
      paramLabel = "URL",
      description = "the stand-in that the replica managers use; its ledger must be empty")
  private String stripeUrl;

  @Option(
      names = "--stripe-key-file",
      required = true,
      paramLabel = "FILE",
      description = "the stand-in's key")
  private Path stripeKey;

  @Option(
      names = "--refunds",
      required = true,
      paramLabel = "DIRECTORY",
      description =
          "directory that contains a file PORT.NUMBER while a refund request is in flight")
  private Path refunds;

  @Override
  boolean check() throws InterruptedException {
    require(load.control != null, "--control is required, because nothing else ends the load");
    require(stripeUrl.matches("http://[^\\s/]+"), "give --stripe-url as http://HOST:PORT");
    require(Files.isDirectory(refunds), "--refunds must be a directory");
    ConsistencySettings settings = load.settings(this, CUSTOMERS, 0, 0, ATTEMPT_TIMEOUT, false);
    StripeStandInClient standIn = new StripeStandInClient(stripeUrl, key(), settings.patience());
    FrontEndCalls calls = new RefundMarkerFileClient(settings.timeout(), refunds);
    PaymentCheckReport report =
        new PaymentCheckRun(
                settings,
                calls,
                standIn,
                List.of(PaymentScenario.values()),
                /* isInStorm= */ false,
                () -> RunStage.in(load.control))
            .go(credential(clusterKey), load.atLeast, load.progressFile()::write);
    print(report.lines());
    return report.isGood();
  }

  private String key() {
    try {
      return SecretFile.lines(stripeKey, "--stripe-key-file").get(0);
    } catch (IllegalArgumentException e) {
      throw new CannotRunException(e.getMessage());
    }
  }
}
