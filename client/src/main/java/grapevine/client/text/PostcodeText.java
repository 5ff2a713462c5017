package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats the location of a postcode. */
public final class PostcodeText {
  private record PostcodeLocation(
      String postcode,
      double latitude,
      double longitude,
      String precision,
      String source,
      boolean retired,
      boolean degraded,
      List<String> addresses,
      List<String> attributions) {}

  private PostcodeText() {}

  public static List<String> lines(Screen screen, ApiResponse answer) {
    PostcodeLocation place = answer.as(PostcodeLocation.class);
    List<String> lines = new ArrayList<>();
    lines.add(screen.bold(place.postcode()));
    String around = place.precision().equals("outcode") ? "somewhere around " : "";
    lines.add(
        "%s%.4f, %.4f (%s)".formatted(around, place.latitude(), place.longitude(), place.source()));
    if (place.retired()) {
      lines.add(screen.bad("This postcode is no longer in use. Please check it."));
    }
    if (place.degraded()) {
      lines.add("The latest data could not be fetched, so this may be out of date.");
    }
    place.addresses().forEach(line -> lines.add("  " + line));
    lines.addAll(attributions(place.attributions()));
    return lines;
  }

  /** The credits that providers of open data ask for; empty for built-in data. */
  public static List<String> attributions(List<String> credits) {
    return credits.isEmpty() ? credits : Stream.concat(Stream.of(""), credits.stream()).toList();
  }
}
