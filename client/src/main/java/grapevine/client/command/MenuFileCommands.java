package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.ApiResponse;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.MenuFileText;
import grapevine.client.text.Screen;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that read a menu from a file, and write it to one. */
final class MenuFileCommands {
  private static final List<String> FORMATS = List.of("csv", "json", "xlsx");

  private MenuFileCommands() {}

  @Command(
      name = "import",
      description = "Add and update dishes from a spreadsheet or an export from your till.",
      footer = {
        "  grapevine dish import RESTAURANT menu.csv --dry-run",
        "  grapevine dish import RESTAURANT menu.xlsx --prices pounds",
        "  grapevine dish import RESTAURANT menu.xlsx --sheet Food --column name=C",
        "",
        "--dry-run lists what would be new, changed, moved and so on. If the file",
        "cannot be read as a menu, nothing is changed and the exit code is 4."
      })
  static int importMenu(
      @Mixin RestaurantArgument restaurant,
      @Parameters(index = "1", paramLabel = "FILE", description = "CSV, Excel, JSON or a web page.")
          Path file,
      @Option(names = "--dry-run", description = "Preview the import; change nothing.")
          boolean isDryRun,
      @Option(
              names = "--prices",
              paramLabel = "UNIT",
              description =
                  "pounds or pence, or in any currency major or minor, if the file does not specify the unit.")
          String prices,
      @Option(
              names = "--replace",
              description = "Take dishes off the menu that are not in the file.")
          boolean isWhole,
      @Option(
              names = "--keep-withdrawn",
              description = "Leave dishes off the menu that are off it now.")
          boolean keepsWithdrawn,
      @Option(
              names = "--no-moves",
              description =
                  "Add a dish that the menu has under another heading, instead of moving it.")
          boolean addsMoved,
      @Option(
              names = "--sheet",
              paramLabel = "SHEET",
              description = "The sheet to read, by name or number. Default: the first with a menu.")
          String sheet,
      @Option(
              names = "--encoding",
              paramLabel = "NAME",
              description =
                  "For a text file that is not in Unicode: an encoding that --dry-run lists. Without it, the command asks.")
          String encoding,
      @Option(
              names = "--column",
              paramLabel = "USE=COLUMN",
              description =
                  "Map a column (by name, letter or number) to a field: name, price, heading, description, size, diet, allergens, available, hours, services, collection (its price), adults, number, kitchen (its name there), choices or tax. USE=none maps no column to the field. Repeatable.")
          List<String> columns,
      @Option(
              names = "--accept-hours",
              paramLabel = "HEADING",
              description =
                  "Sell a heading only at the hours in its name, as --dry-run proposes. Repeatable.")
          List<String> headings,
      @Mixin ApiWriteMixin call) {
    List<String> chosen = columns == null ? List.of() : columns;
    checkImport(file, prices, chosen);
    Request request =
        Request.post("/v1/restaurants/{id}/menu/import", restaurant.id()).withFile(file);
    for (String column : chosen) {
      request = request.withParameter("column", column);
    }
    for (String heading : headings == null ? List.<String>of() : headings) {
      request = request.withParameter("acceptHours", heading);
    }
    Request dryRun = request.withParameter("dryRun", "true").withoutKey();
    request = isDryRun ? dryRun : request.withKey(call.announceKey());
    boolean mustAsk = !isDryRun && encoding == null && MenuFileEncoding.mayBeInDoubt(file);
    Request upload =
        request
            .withOptionalParameter("prices", prices)
            .withOptionalParameter("replace", isWhole ? true : null)
            .withOptionalParameter("keepWithdrawn", keepsWithdrawn ? true : null)
            .withOptionalParameter("noMoves", addsMoved ? true : null)
            .withOptionalParameter("sheet", sheet);
    ApiResponse answer =
        call.run(
            api -> {
              String used = mustAsk ? askEncoding(call.terminal(), api, dryRun) : encoding;
              return send(call.screen(), api, upload.withOptionalParameter("encoding", used));
            },
            isDryRun ? MenuFileText::understood : MenuFileText::imported);
    return (MenuFileText.isRefused(answer) ? ExitCode.REFUSED : ExitCode.DONE).number();
  }

  private static void checkImport(Path file, String prices, List<String> columns) {
    if (prices != null && !prices.matches("pounds|pence|major|minor")) {
      throw new UsageException(
          "--prices must be pounds or pence, or in any currency major or minor");
    }
    String form =
        "(?i)(name|price|heading|description|size|diet|allergens|available|hours|services|collection|adults|number|kitchen|choices|tax) *=.+";
    if (!columns.stream().allMatch(column -> column.matches(form))) {
      throw new UsageException("--column must be like name=B, price=Takeaway or diet=none");
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UsageException("cannot read the file " + file);
    }
  }

  /** Null if the encoding is not in doubt. */
  private static String askEncoding(UserTerminal terminal, Connection api, Request dryRun) {
    List<MenuFileText.Spelling> spellings =
        MenuFileText.spellingsOf(send(terminal.screen(), api, dryRun));
    return spellings.isEmpty() ? null : MenuFileEncoding.ask(terminal, spellings);
  }

  private static ApiResponse send(Screen screen, Connection api, Request upload) {
    try {
      return api.send(upload);
    } catch (GrapevineException e) {
      throw MenuFileText.whatToDo(screen, e).map(e::withDetail).orElse(e);
    }
  }

  @Command(
      name = "export",
      description = "Write the menu to a file, or to standard output.",
      footer = {
        "  grapevine dish export RESTAURANT menu.xlsx",
        "  grapevine dish export RESTAURANT --format json",
        "",
        "You can edit the file and import it again with: grapevine dish import"
      })
  static void exportMenu(
      @Mixin RestaurantArgument restaurant,
      @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "File to write.")
          Path file,
      @Option(
              names = "--format",
              paramLabel = "FORMAT",
              description = "csv, json or xlsx. Default: FILE's extension, else csv.")
          String format,
      @Option(names = "--force", description = "Replace FILE if it exists.") boolean isForced,
      @Mixin ApiCallMixin call) {
    if (call.isJson() && format != null && !format.equals("json")) {
      throw new UsageException("--json prints JSON: leave it out, or give --format json");
    }
    if (file != null && !isForced && Files.exists(file)) {
      throw new UsageException(
          file + " already exists: choose another FILE, or replace it with --force");
    }
    Request request =
        Request.get("/v1/restaurants/{id}/menu/export", restaurant.id())
            .withParameter("format", call.isJson() ? "json" : usedFormat(format, file));
    call.run(
        api -> {
          byte[] menu = api.download(request);
          if (file != null) {
            save(file, menu, isForced);
          } else if (!call.isJson()) {
            call.screen().out().writeBytes(menu);
            call.screen().out().flush();
          }
          return new ApiResponse(new String(menu, StandardCharsets.UTF_8), false);
        },
        (screen, answer) ->
            file == null ? List.of() : List.of(screen.good("Wrote the menu to " + file + ".")));
  }

  private static String usedFormat(String format, Path file) {
    if (format != null && !FORMATS.contains(format)) {
      throw new UsageException("--format must be csv, json or xlsx");
    }
    if (format != null) {
      return format;
    }
    String name = file == null ? "" : file.toString().toLowerCase(Locale.ROOT);
    return FORMATS.stream().filter(each -> name.endsWith("." + each)).findFirst().orElse("csv");
  }

  private static void save(Path file, byte[] menu, boolean isForced) {
    try {
      Files.write(
          file,
          menu,
          StandardOpenOption.WRITE,
          isForced ? StandardOpenOption.CREATE : StandardOpenOption.CREATE_NEW,
          StandardOpenOption.TRUNCATE_EXISTING);
    } catch (IOException e) {
      throw new UsageException("cannot write " + file + ": " + e.getMessage());
    }
  }
}
