package grapevine.client.text;

import grapevine.client.json.Answer;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Formats the state of the external APIs as one replica manager sees them, and the credits that
 * they ask for.
 */
public final class ProvidersText {
  private record Providers(List<Provider> providers) {}

  private record Provider(
      String provider,
      String state,
      String callsToday,
      Long sinceSuccessMillis,
      String lastError,
      String lastErrorAt,
      String attribution) {}

  private ProvidersText() {}

  public static List<String> lines(Screen screen, Answer answer) {
    Table table =
        new Table(
            Column.left("Provider"),
            Column.left("State"),
            Column.right("Calls today"),
            Column.right("Success ms ago"),
            Column.flexible("Last error"));
    List<String> attributions = new ArrayList<>();
    for (Provider each : answer.as(Providers.class).providers()) {

      table.row(
          each.provider(),
          each.state(),
          each.callsToday(),
          Objects.toString(each.sinceSuccessMillis(), "-"),
          !each.lastError().isEmpty() ? each.lastError() + " at " + each.lastErrorAt() : "-");
      attributions.add(each.attribution());
    }
    List<String> lines = table.lines(screen);
    lines.add("");
    lines.addAll(attributions);
    return lines;
  }
}
