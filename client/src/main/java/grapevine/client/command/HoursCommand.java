package grapevine.client.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.client.text.AffectedText;
import grapevine.client.text.KitchenText;
import grapevine.client.text.Screen;
import grapevine.ordering.text.TypedHours;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine hours}: shows or sets the opening hours of the owner's restaurant. */
@Command(
    name = "hours",
    description = "Show or set your restaurant's opening hours, for the whole week at once.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine hours RESTAURANT",
      "  grapevine hours RESTAURANT tue-thu=12:00-14:30,17:00-22:00 fri-sat=17:00-01:30",
      "  grapevine hours RESTAURANT --date \"2026-12-25 closed\" --last-orders 30",
      "  grapevine hours RESTAURANT --date \"2026-12-26 12:00-16:00\"",
      "",
      "The restaurant is closed on days you leave out. Hours may go past midnight.",
      "--date \"2026-12-26 usual\" removes the hours of that date."
    })
public final class HoursCommand extends SettingCommand {
  private static final Pattern DATE = Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2}) +(.+)");

  @Parameters(
      index = "1..*",
      paramLabel = "DAYS=FROM-TO",
      description = "For example mon-thu=12:00-14:00,17:00-22:00.")
  private List<String> days;

  @Option(
      names = "--date",
      paramLabel = "\"DATE FROM-TO\"",
      description = "Other hours on one date; repeatable. Other dates stay.")
  private List<String> dates;

  @Option(
      names = "--last-orders",
      paramLabel = "MINUTES",
      description = "So long before closing the last orders are taken; 0 for none.")
  private Integer lastOrders;

  @Override
  String part() {
    return "hours";
  }

  @Override
  Optional<JsonNode> body(Supplier<JsonNode> now) {
    if (days == null && dates == null && lastOrders == null) {
      return Optional.empty();
    }
    Map<String, ArrayNode> given = dates();
    ObjectNode week = week();
    // The week and the dates are each replaced as a whole, so what is kept has to be sent, too.
    JsonNode kept = days != null && dates == null ? MissingNode.getInstance() : now.get();
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.set("hours", days == null ? kept.path("hours") : week);
    if (dates != null) {
      Map<String, JsonNode> all = new TreeMap<>(); // in order, so that a repetition is the same
      kept.path("dates").properties().forEach(date -> all.put(date.getKey(), date.getValue()));
      given.forEach((date, spans) -> all.compute(date, (same, before) -> spans));
      body.putObject("dates").setAll(all);
    }
    if (lastOrders != null) {
      body.put("lastOrdersMinutes", lastOrders);
    }
    return Optional.of(body);
  }

  private ObjectNode week() {
    ObjectNode hours = JsonNodeFactory.instance.objectNode();
    Set<Integer> given = new HashSet<>();
    for (String text : days == null ? List.<String>of() : days) {
      int equals = text.indexOf('=');
      if (equals < 0) {
        throw wrong();
      }
      put(hours, given, text.substring(0, equals), text.substring(equals + 1));
    }
    return hours;
  }

  /** The dates that were given. Null stands for a date with the usual hours of its weekday. */
  private Map<String, ArrayNode> dates() {
    Map<String, ArrayNode> all = new HashMap<>();
    for (String text : dates == null ? List.<String>of() : dates) {
      Matcher date = DATE.matcher(text.strip());
      if (!date.matches() || all.containsKey(date.group(1))) {
        throw usage(
            "give dates like \"2026-12-25 closed\" or \"2026-12-26 12:00-16:00\", each once");
      }
      ArrayNode spans = JsonNodeFactory.instance.arrayNode();
      if (!date.group(2).matches("closed|usual")) {
        putSpans(spans, date.group(2));
      }
      all.put(date.group(1), date.group(2).equals("usual") ? null : spans);
    }
    return all;
  }

  private void put(ObjectNode hours, Set<Integer> given, String typedDays, String typedSpans) {
    SortedSet<Integer> which;
    try {
      which = TypedHours.days(typedDays);
    } catch (IllegalArgumentException e) {
      throw usage(e.getMessage());
    }
    if (which.stream().anyMatch(day -> !given.add(day))) {
      throw wrong();
    }
    for (String name : names(which)) {
      putSpans(hours.putArray(name), typedSpans);
    }
  }

  private void putSpans(ArrayNode written, String typed) {
    try {
      TypedHours.spans(typed).forEach(span -> written.addArray().add(span.get(0)).add(span.get(1)));
    } catch (IllegalArgumentException e) {
      throw usage(e.getMessage());
    }
  }

  /** A range like mon-thu if the days follow each other. */
  private static List<String> names(SortedSet<Integer> which) {
    String first = TypedHours.DAYS.get(which.first());
    String last = TypedHours.DAYS.get(which.last());
    boolean isRange = which.last() - which.first() + 1 == which.size();
    return isRange
        ? List.of(which.size() == 1 ? first : first + "-" + last)
        : which.stream().map(TypedHours.DAYS::get).toList();
  }

  private RuntimeException wrong() {
    return usage("give hours like mon-thu=12:00-14:30,17:00-22:00, and each day only once");
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return AffectedText.below(KitchenText.hours(answer.json()), screen, answer.json());
  }
}
