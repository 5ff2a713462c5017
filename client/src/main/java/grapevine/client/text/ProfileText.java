package grapevine.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Formats what a restaurant says of itself. */
public final class ProfileText {
  private ProfileText() {}

  public static List<String> lines(Screen screen, JsonNode profile) {
    List<String> lines = new ArrayList<>();
    screen.wrap(Printable.of(profile, "name")).forEach(line -> lines.add(screen.bold(line)));
    add(lines, screen, "Id", Printable.of(profile, "restaurantId"));
    add(lines, screen, "Cuisines", RestaurantsText.cuisines(profile));
    add(lines, screen, "About", Printable.of(profile, "description"));
    add(lines, screen, "Address", Printable.of(profile, "address"));
    add(lines, screen, "Postcode", Printable.of(profile, "postcode"));
    add(
        lines,
        screen,
        "Position",
        "%.4f, %.4f"
            .formatted(profile.path("latitude").asDouble(), profile.path("longitude").asDouble()));
    add(lines, screen, "Phone", Printable.of(profile, "phone"));
    add(lines, screen, "Delivery", delivery(profile));
    add(lines, screen, "Collection", profile.path("collection").asBoolean() ? "yes" : "no");
    add(lines, screen, "Preparation", profile.path("preparationMinutes").asInt() + " minutes");
    return lines;
  }

  private static String delivery(JsonNode profile) {
    if (!profile.path("delivery").asBoolean()) {
      return "no";
    }
    String districts = list(profile.path("outcodes"));
    return districts.isEmpty()
        ? "up to " + RestaurantsText.distance(profile.path("radiusMetres")) + " away"
        : "to " + districts;
  }

  private static void add(List<String> lines, Screen screen, String label, String text) {
    if (!text.isEmpty()) {
      lines.addAll(screen.wrap(label + ": " + text));
    }
  }

  private static String list(JsonNode words) {
    List<String> all = new ArrayList<>();
    words.forEach(word -> all.add(Printable.clean(word.asText())));
    return String.join(", ", all);
  }
}
