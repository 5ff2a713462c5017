package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.Screen;
import grapevine.client.text.TakingsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine takings}: what a restaurant took, and its orders as a file. */
@Command(
    name = "takings",
    description = "Add up your restaurant's completed orders. A day ends at 04:00 in London.",
    footer = {
      "  grapevine takings RESTAURANT",
      "  grapevine takings RESTAURANT --from 2026-12-01 --to 2026-12-31 --orders december.csv"
    })
final class TakingsCommand extends RequestCommand {
  @Mixin private RestaurantArgument restaurant;

  @Option(names = "--from", paramLabel = "DATE", description = "The first day. Default: today.")
  private String from;

  @Option(names = "--to", paramLabel = "DATE", description = "The last day. Default: the first.")
  private String to;

  @Option(
      names = "--orders",
      paramLabel = "FILE",
      description = "Also write the orders of these days into a new CSV file.")
  private Path file;

  @Override
  Answer ask(Connection api) {
    if (file != null) {
      save(api.download(ofDays("/v1/restaurants/{id}/orders/export")));
    }
    return api.send(ofDays("/v1/restaurants/{id}/takings"));
  }

  private Request ofDays(String path) {
    return Request.get(path, restaurant.id())
        .withOptionalParameter("from", from)
        .withOptionalParameter("to", to);
  }

  private void save(byte[] orders) {
    try {
      Files.write(file, orders, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    } catch (IOException e) {
      throw new UsageException("cannot write " + file + ": choose a file that does not exist yet");
    }
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    List<String> lines = new ArrayList<>(TakingsText.lines(screen, answer));
    if (file != null) {
      lines.add(screen.good("Wrote the orders to " + file + "."));
    }
    return lines;
  }
}
