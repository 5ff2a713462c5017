package grapevine.standin;

import grapevine.common.HostPort;
import grapevine.common.security.SecretFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grapevine standin}: runs the stand-in until the process is stopped. */
@Command(
    name = "standin",
    description = "Runs a stand-in for Stripe on 127.0.0.1. It moves no money.",
    footer = ControlApi.HELP,
    sortOptions = false)
public final class StandInMain implements Callable<Integer> {
  @Option(names = "--port", required = true, paramLabel = "N", description = "where it listens")
  private int port;

  @Option(
      names = "--key-file",
      required = true,
      paramLabel = "FILE",
      description =
          "the API key that the stand-in accepts; make one up that begins with sk_live_standin_ for live mode, or with sk_test_ for test mode")
  private Path keyFile;

  @Option(
      names = "--webhook-secret-file",
      paramLabel = "FILE",
      description =
          "the secret that signs the events for --webhook; make up one that begins with whsec_")
  private Path secretFile;

  @Option(
      names = "--webhook",
      split = ",",
      paramLabel = "URL",
      description =
          "webhook URL, such as http://127.0.0.1:8080/v1/stripe/events; several URLs are used in turn. "
              + "Endpoints that are made through the API need no option")
  private List<URI> webhook = List.of();

  @Option(
      names = "--events",
      split = ",",
      paramLabel = "TYPE",
      description = "sends only these types of event to --webhook (default: all)")
  private Set<String> types = Set.of();

  @Option(
      names = "--ledger",
      paramLabel = "FILE",
      description = "keeps the payments across restarts (default: in memory only)")
  private Path ledger;

  @SuppressWarnings("UnusedVariable") // that the option exists is enough for picocli
  @Option(names = "--help", usageHelp = true, description = "this text")
  private boolean isHelpWanted;

  public static void main(String[] arguments) {
    int code = new CommandLine(new StandInMain()).execute(arguments);
    // After a start, the server's threads keep the process running.
    if (code != 0) {
      System.exit(code);
    }
  }

  @Override
  public Integer call() {
    try {
      if (webhook.stream().anyMatch(url -> HttpUrl.parse(url.toString()) == null)) {
        throw new IllegalArgumentException(
            "--webhook takes URLs that begin with http:// or https://");
      }
      if (port < 0 || port > HostPort.PORT_MAX) {
        throw new IllegalArgumentException("--port is a number from 0 to " + HostPort.PORT_MAX);
      }
      String key = secret(keyFile, "--key-file", StripeStandIn.LIVE_KEY_PREFIX, "sk_test_");
      if (secretFile == null && !webhook.isEmpty()) {
        throw new IllegalArgumentException("--webhook needs --webhook-secret-file");
      }
      String secret =
          secretFile == null
              ? StripeStandIn.secret("whsec_")
              : secret(secretFile, "--webhook-secret-file", "whsec_");
      StripeStandIn standIn =
          new StripeStandIn(port, key, secret, ledger, System::currentTimeMillis);
      standIn.events().sendOnly(types);
      standIn.events().sendTo(webhook);
      System.out.println("A stand-in for Stripe listens at " + standIn.url() + ". No money moves.");
      return 0;
    } catch (IllegalArgumentException e) {
      System.err.println("standin: " + e.getMessage() + " (see --help)");
      return 2;
    } catch (IOException e) {
      System.err.println("standin: cannot start: " + e.getMessage());
      return 1;
    }
  }

  private static String secret(Path file, String flag, String... prefixes) {
    List<String> lines = SecretFile.lines(file, flag);
    if (lines.size() != 1 || Stream.of(prefixes).noneMatch(lines.get(0)::startsWith)) {
      throw new IllegalArgumentException(
          flag
              + ": "
              + file
              + " must hold one line that begins with "
              + String.join(" or ", prefixes));
    }
    return lines.get(0);
  }
}
