package grapevine.serve;

import grapevine.common.machine.OfficeCall;
import grapevine.common.region.Language;
import grapevine.replica.process.ExitCode;
import grapevine.serve.backup.Standing;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.problems.Problem;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grapevine doctor}: prints the list of problems, and when the last backup succeeded. */
@Command(
    name = "grapevine doctor",
    description = "Lists what is wrong with the shop on this machine, and what to do about it.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no problem is serious",
      "1:a problem is serious, or the shop does not run",
      "2:wrong arguments"
    })
final class DoctorCommand extends ShopCommand {
  @Option(names = "--json", description = "print JSON")
  private boolean isJson;

  @Override
  int run() throws IOException, InterruptedException {
    ShopDirectory directory = directory();
    LocalApi api = new LocalApi(settingsIn(directory), directory.key());
    DoctorReport report = report(api);
    UpgradeReport upgrade = UpgradeReport.of(directory, api).withSecurityUpdates();
    if (isJson) {
      System.out.println(upgrade.addedTo(report));
    } else {
      System.out.print(report.text(zone(api), dataOption()));
      upgrade.sentences(dataOption()).forEach(System.out::println);
    }
    return report.problems().stream().anyMatch(Problem::isSerious) ? ExitCode.FAILED.number() : 0;
  }

  /** The machine's own zone if the shop does not answer. */
  private static ZoneId zone(LocalApi api) {
    try {
      return ZoneId.of(api.shopSettings().at("/region/timeZone").asText());
    } catch (IOException | DateTimeException e) {
      return ZoneId.systemDefault();
    }
  }

  private DoctorReport report(LocalApi api) throws IOException {
    try {
      return new DoctorReport(
          api.office(OfficeCall.of(OfficeCall.Kind.PROBLEMS), OfficeService.Problems.class)
              .problems(),
          api.office(OfficeCall.of(OfficeCall.Kind.BACKUPS), OfficeService.Backups.class)
              .progress());
    } catch (IOException e) {
      String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
      Problem problem =
          Standing.of(directory().path()).isBehind()
              ? Problem.Code.BEHIND_BACKUPS.serious("The shop is closed.", howToStart())
              : Problem.Code.SHOP_NOT_RUNNING.serious(
                  "The shop does not answer (" + e.getMessage() + ").", howToStart());
      return new DoctorReport(List.of(problem.startingAt(now).in(Language.english())), null);
    }
  }
}
