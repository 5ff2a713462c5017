package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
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
    footer = {
      "  grapevine dish import RESTAURANT menu.csv --dry-run",
      "  grapevine dish import RESTAURANT menu.xlsx --prices pounds",
      "  grapevine dish import RESTAURANT menu.xlsx --sheet Food --column name=C",
      "",
      "--dry-run changes nothing and shows how the file is understood. If a file",
      "cannot be understood, nothing is changed and the exit code is 4."
    })
final class DishImportCommand extends RequestCommand {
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
  Answer ask(Connection api) {
    if (prices != null && !prices.matches("pounds|pence")) {
      throw new UsageException("--prices must be pounds or pence");
    }
    if (!columns.stream()
        .allMatch(
            column ->
                column.matches(
                    "(?i)(name|price|heading|description|size|diet|allergens|available) *=.+"))) {
      throw new UsageException("--column must be like name=B, price=Takeaway or diet=none");
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UsageException("cannot read the file " + file);
    }
    Request request =
        Request.post("/v1/restaurants/{id}/menu/import", restaurant.id()).withFile(file);
    for (String column : columns) {
      request = request.withParameter("column", column);
    }
    request =
        isDryRun
            ? request.withParameter("dryRun", "true").withoutKey()
            : request.withKey(key.announce(this));
    try {
      return api.send(
          request
              .withOptionalParameter("prices", prices)
              .withOptionalParameter("replace", isWhole ? true : null)
              .withOptionalParameter("sheet", sheet));
    } catch (GrapevineException e) {
      throw MenuFileText.whatToDo(e).map(e::withDetail).orElse(e);
    }
  }

  @Override
  ExitCode exitCode(Answer answer) {
    return MenuFileText.isRefused(answer) ? ExitCode.REFUSED : ExitCode.DONE;
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return isDryRun
        ? MenuFileText.understood(screen, answer)
        : MenuFileText.imported(screen, answer);
  }
}
