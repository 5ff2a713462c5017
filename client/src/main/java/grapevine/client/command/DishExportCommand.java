package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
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

/** {@code grapevine dish export}: writes the menu to a file that can be edited and imported. */
@Command(
    name = "export",
    description = "Write the menu to a file, or to standard output.",
    footer = {
      "  grapevine dish export RESTAURANT menu.xlsx",
      "  grapevine dish export RESTAURANT --format json",
      "",
      "You can edit the file and bring it back with: grapevine dish import"
    })
final class DishExportCommand extends RequestCommand {
  private static final List<String> FORMATS = List.of("csv", "json", "xlsx");

  @Mixin private RestaurantArgument restaurant;

  @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "File to write.")
  private Path file;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "csv, json or xlsx. Default: as FILE ends, else csv.")
  private String format;

  @Option(names = "--force", description = "Replace FILE if it exists.")
  private boolean isForced;

  private byte[] menu;

  @Override
  Answer ask(Connection api) {
    if (isJson() && format != null && !format.equals("json")) {
      throw new UsageException("--json prints JSON: leave it out, or give --format json");
    }
    if (file != null && !isForced && Files.exists(file)) {
      throw new UsageException(
          file + " already exists: choose another FILE, or replace it with --force");
    }
    menu =
        api.download(
            Request.get("/v1/restaurants/{id}/menu/export", restaurant.id())
                .withParameter("format", usedFormat()));
    if (file != null) {
      save();
    }
    return new Answer(new String(menu, StandardCharsets.UTF_8), false);
  }

  private String usedFormat() {
    if (format != null && !FORMATS.contains(format)) {
      throw new UsageException("--format must be csv, json or xlsx");
    }
    if (format != null || isJson()) {
      return format == null ? "json" : format;
    }
    String name = file == null ? "" : file.toString().toLowerCase(Locale.ROOT);
    return FORMATS.stream().filter(each -> name.endsWith("." + each)).findFirst().orElse("csv");
  }

  private void save() {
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

  @Override
  List<String> show(Screen screen, Answer answer) {
    if (file != null) {
      return List.of(screen.good("Wrote the menu to " + file + "."));
    }
    screen.out().writeBytes(menu);
    screen.out().flush();
    return List.of();
  }
}
