package grapevine.client.command;

import grapevine.api.internal.Answer;
import grapevine.api.internal.RequestFailed;
import grapevine.client.api.ExitCode;
import grapevine.client.api.GrapevineApi;
import grapevine.client.text.MenuFileText;
import grapevine.client.text.Screen;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine dish import}: makes a menu of the file in which a restaurant keeps it. */
@Command(
    name = "import",
    description = "Add and change dishes as a file says: a table, or an export of your till.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine dish import RESTAURANT menu.csv --dry-run",
      "  grapevine dish import RESTAURANT menu.xlsx --prices pounds",
      "  grapevine dish import RESTAURANT menu.xlsx --sheet Food --column name=C",
      "",
      "--dry-run changes nothing and shows how the file is understood. If a file",
      "cannot be understood, nothing is changed and the exit code is 4."
    })
final class DishImportCommand extends ApiCommand {
  @Mixin private RestaurantArgument restaurant;

  @Parameters(index = "1", paramLabel = "FILE", description = "CSV, Excel, JSON or a web page.")
  private Path file;

  @Option(names = "--dry-run", description = "Only show what the file says.")
  private boolean isDryRun;

  @Option(
      names = "--prices",
      paramLabel = "UNIT",
      description = "pounds or pence, if the file does not say it.")
  private String prices;

  @Option(names = "--replace", description = "Take dishes off the menu that are not in the file.")
  private boolean isWhole;

  @Option(
      names = "--sheet",
      paramLabel = "SHEET",
      description = "The sheet to read, by name or number. Default: the first with a menu.")
  private String sheet;

  @Option(
      names = "--column",
      paramLabel = "USE=COLUMN",
      description =
          "Take this column, by name, letter or number, for the name, price, heading, description, size, diet, allergens or available. USE=none takes no column. Can be repeated.")
  private List<String> columns = new ArrayList<>();

  @Mixin private KeyOption key;

  @Override
  Answer ask(GrapevineApi api) {
    if (prices != null && !prices.matches("pounds|pence")) {
      throw usage("--prices must be pounds or pence");
    }
    if (!columns.stream()
        .allMatch(
            column ->
                column.matches(
                    "(?i)(name|price|heading|description|size|diet|allergens|available) *=.+"))) {
      throw usage("--column must be like name=B, price=Takeaway or diet=none");
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw usage("cannot read the file " + file);
    }
    String usedKey = isDryRun ? null : key.announce(this);
    try {
      return api.kitchen()
          .importMenu(restaurant.id(), file, prices, isWhole, usedKey, sheet, columns);
    } catch (RequestFailed e) {
      throw MenuFileText.whatToDo(e.problem())
          .map(detail -> new RequestFailed(e.problem().withDetail(detail), e.idempotencyKey()))
          .orElse(e);
    }
  }

  @Override
  ExitCode exitCode(Answer answer) {
    return answer.json().has("refused") ? ExitCode.REFUSED : ExitCode.DONE;
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return isDryRun
        ? MenuFileText.understood(screen, answer.json())
        : MenuFileText.imported(screen, answer.json());
  }
}
