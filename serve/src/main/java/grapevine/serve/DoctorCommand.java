package grapevine.serve;

import grapevine.common.Json;
import grapevine.common.machine.OfficeCall;
import grapevine.common.region.Language;
import grapevine.replica.process.ExitCode;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.problems.Problem;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grapevine doctor}: prints the list of problems. */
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
  int run() throws IOException {
    ShopDirectory directory = directory();
    List<Problem> problems = problems(new LocalApi(settingsIn(directory), directory.key()));
    if (isJson) {
      System.out.println(Json.text(Map.of("problems", problems)));
    } else if (problems.isEmpty()) {
      System.out.println("No problems.");
    } else {
      for (Problem problem : problems) {
        System.out.printf(
            "%s: %s%n  %s%n  (%s, since %s)%n",
            problem.isSerious() ? "Serious" : "Warning",
            problem.message(),
            problem.advice(),
            problem.code(),
            problem.since());
      }
    }
    return problems.stream().anyMatch(Problem::isSerious) ? ExitCode.FAILED.number() : 0;
  }

  private List<Problem> problems(LocalApi api) {
    try {
      return api.office(OfficeCall.of(OfficeCall.Kind.PROBLEMS), OfficeService.Problems.class)
          .problems();
    } catch (IOException e) {
      String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
      return List.of(
          Problem.Code.SHOP_NOT_RUNNING
              .serious("The shop does not answer (" + e.getMessage() + ").", howToStart())
              .startingAt(now)
              .in(Language.english()));
    }
  }
}
