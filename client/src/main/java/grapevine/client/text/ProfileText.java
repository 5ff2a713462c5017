package grapevine.client.text;

import java.util.ArrayList;
import java.util.List;

/** Formats a restaurant's profile. */
public final class ProfileText {
  public record Profile(
      String restaurantId,
      String name,
      List<String> cuisines,
      String description,
      String address,
      String postcode,
      Double latitude,
      Double longitude,
      String phone,
      String email,
      boolean delivery,
      boolean collection,
      Long radiusMetres,
      List<String> outcodes,
      int preparationMinutes) {}

  private ProfileText() {}

  public static List<String> lines(Screen screen, Profile profile) {
    List<String> lines = new ArrayList<>();
    screen.wrap(profile.name()).forEach(line -> lines.add(screen.bold(line)));
    add(lines, screen, "Id", profile.restaurantId());
    add(lines, screen, "Cuisines", RestaurantsText.cuisines(profile.cuisines()));
    add(lines, screen, "About", profile.description());
    add(lines, screen, "Address", profile.address());
    add(lines, screen, "Postcode", profile.postcode());
    add(lines, screen, "Position", position(profile));
    add(lines, screen, "Phone", profile.phone());
    add(lines, screen, "Email", profile.email());
    add(lines, screen, "Delivery", delivery(profile));
    add(lines, screen, "Collection", profile.collection() ? "yes" : "no");
    add(lines, screen, "Preparation", profile.preparationMinutes() + " minutes");
    return lines;
  }

  private static String position(Profile profile) {
    return profile.latitude() == null
        ? "unknown, so distance-based fees do not apply"
        : "%.4f, %.4f".formatted(profile.latitude(), profile.longitude());
  }

  private static String delivery(Profile profile) {
    if (!profile.delivery()) {
      return "no";
    }
    String districts = String.join(", ", profile.outcodes());
    return districts.isEmpty()
        ? "up to " + RestaurantsText.distance(profile.radiusMetres()) + " away"
        : "to " + districts;
  }

  private static void add(List<String> lines, Screen screen, String label, String text) {
    if (!text.isEmpty()) {
      lines.addAll(screen.wrap(label + ": " + text));
    }
  }
}
