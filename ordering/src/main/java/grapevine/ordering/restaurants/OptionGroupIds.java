package grapevine.ordering.restaurants;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes the ids of shared option groups and of their choices. These ids contain an underscore,
 * which no {@link Slug} does, so they never clash with the ids of a dish's own options and choices.
 */
public final class OptionGroupIds {
  private static final String PREFIX = "group_";

  /** Leaves room for a choice's id, which has the ids of both. */
  private static final int SLUG_CHARS_MAX = 40;

  private OptionGroupIds() {}

  /** An id such as {@code group_heat} that is not among the taken ones. */
  public static String group(String name, Set<String> taken) {
    return unique(PREFIX, name, taken);
  }

  /** An id such as {@code group_heat_mild} that is not among the taken ones. */
  public static String choice(String groupId, String name, Set<String> taken) {
    return unique(groupId + "_", name, taken);
  }

  private static String unique(String prefix, String name, Set<String> taken) {
    String plain = Slug.of(Slug.plainLetters(name));
    String slug = plain.substring(0, Math.min(plain.length(), SLUG_CHARS_MAX));
    Set<String> takenSlugs =
        taken.stream()
            .filter(id -> id.startsWith(prefix))
            .map(id -> id.substring(prefix.length()))
            .collect(Collectors.toSet());
    return prefix + new Slug(takenSlugs).unique(slug);
  }
}
