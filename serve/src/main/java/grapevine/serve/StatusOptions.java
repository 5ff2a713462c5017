package grapevine.serve;

import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.replica.process.ExitCode;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code serve} that ask the running shop for its state or a set-up link, or tell it
 * the date.
 */
final class StatusOptions {
  @Option(names = "--status", description = "show the state of the running shop")
  private boolean isStatus;

  @Option(names = "--json", description = "with --status or --lost-orders, print JSON")
  boolean isJson;

  @Option(names = "--set-up", description = "print a new set-up link for the running shop")
  private boolean isSetUp;

  @Option(
      names = "--confirm-date",
      paramLabel = "YYYY-MM-DD",
      description =
          "say which day it is, so that the shop deletes old data again after a jump of its clock")
  private @Nullable LocalDate today;

  boolean isAnyGiven() {
    return isStatus || isSetUp || today != null;
  }

  /**
   * Returns the exit code.
   *
   * @param out gets the JSON for a shop that does not answer
   */
  int carryOut(ShopCommand command, PrintWriter out) throws IOException {
    ShopDirectory directory = command.directory();
    MachineSettings settings = ShopCommand.settingsIn(directory);
    LocalApi api = new LocalApi(settings, directory.key());
    if (today != null && directory.isInUse()) {
      return confirmDate(command, api, today);
    }
    try {
      if (isSetUp) {
        return printSetUpLink(command, api, settings);
      }
      MachineStatus status = api.status();
      System.out.println(
          isJson
              ? UpgradeReport.of(directory, api).addedTo(status)
              : new StatusReport(directory, settings, command.dataOption()).text(status));
      return status.isHealthy() ? 0 : ExitCode.FAILED.number();
    } catch (IOException e) {
      String error =
          directory.isInUse()
              ? "The shop is starting, and does not answer yet (%s). Try again in a moment. If this lasts, its log says why."
                  .formatted(e.getMessage())
              : "The shop does not answer (" + e.getMessage() + "). " + command.howToStart();
      if (isJson) {
        out.println(Json.text(MachineStatus.unanswered(settings, error)));
      }
      return command.fail(error);
    }
  }

  private static int confirmDate(ShopCommand command, LocalApi api, LocalDate today) {
    try {
      api.confirmDate(today);
    } catch (IOException e) {
      return command.fail("The date is not confirmed: " + e.getMessage());
    }
    System.out.println("The date is confirmed.");
    return 0;
  }

  private static int printSetUpLink(ShopCommand command, LocalApi api, MachineSettings settings)
      throws IOException {
    if (!api.needsSetUp()) {
      return command.fail(
          "The shop is set up. Log in at %s/office. If you have forgotten the password, run: grapevine serve --reset-password%s"
              .formatted(settings.publicUrl(), command.dataOption()));
    }
    System.out.println(api.newSetUpLink());
    return 0;
  }
}
