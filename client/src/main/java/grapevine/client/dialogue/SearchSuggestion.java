package grapevine.client.dialogue;

import grapevine.api.Request;
import grapevine.client.json.Dish;
import grapevine.client.json.Menu;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Corrects a search that has found nothing. The client does not know the dishes of a town, but a
 * search also finds parts of words. So it searches for parts of the word, and reads the menus of
 * the first restaurants that have them.
 */
@NullMarked
record SearchSuggestion(Connection api, String postcode, List<Restaurant> listed) {
  private static final int PART_CHARS_MIN = 3;
  private static final int MENUS_PER_PART = 2;

  /** The search with its words corrected. It makes nine requests at most. */
  Optional<String> of(String typed) {
    Set<String> known = new TreeSet<>();
    listed.forEach(restaurant -> known.addAll(words(restaurant)));
    List<String> words = NearMiss.words(typed);
    List<String> unknown = words.stream().filter(word -> !known.contains(word)).toList();
    return corrected(words, known)
        .or(
            () ->
                unknown.stream()
                    .max(Comparator.comparingInt(String::length))
                    .flatMap(longest -> fromMenus(words, longest)));
  }

  private Optional<String> fromMenus(List<String> words, String word) {
    for (String part : parts(word)) {
      Request search = Requests.restaurants(postcode).withParameter("q", part);
      for (Restaurant restaurant :
          api.send(Requests.page(search, MENUS_PER_PART, null))
              .asPageOf(Restaurant.class)
              .items()) {
        Set<String> known = new TreeSet<>(words(restaurant));
        for (Dish dish : api.send(Requests.menu(restaurant.id())).as(Menu.class).dishes()) {
          known.addAll(NearMiss.words(dish.name() + " " + String.join(" ", dish.diet())));
        }
        Optional<String> corrected = corrected(words, known);
        if (corrected.isPresent()) {
          return corrected;
        }
      }
    }
    return Optional.empty();
  }

  /** Endings are wrong most often. Any other single mistake leaves one half of the word intact. */
  private static List<String> parts(String word) {
    int length = word.length();
    int half = Math.max(PART_CHARS_MIN, length / 2);
    return length <= PART_CHARS_MIN
        ? List.of()
        : Stream.of(
                word.substring(0, length - 1),
                word.substring(0, half),
                word.substring(length - half))
            .distinct()
            .toList();
  }

  private static Optional<String> corrected(List<String> words, Set<String> known) {
    List<String> corrected =
        words.stream().map(word -> NearMiss.closest(word, known).orElse(word)).toList();
    return corrected.equals(words) ? Optional.empty() : Optional.of(String.join(" ", corrected));
  }

  private static List<String> words(Restaurant restaurant) {
    return NearMiss.words(restaurant.name() + " " + String.join(" ", restaurant.cuisines()));
  }
}
