package grapevine.frontend.api.restaurants;

import grapevine.common.region.Language;
import grapevine.frontend.http.RequestRefused;
import grapevine.menus.ImportedDish;
import grapevine.menus.ImportedTerms;
import grapevine.menus.MenuImportResult;
import grapevine.ordering.Bounds;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.text.FoldedText;
import grapevine.ordering.text.WeeklyHoursParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the hours of a menu file, which the file's reader passes on as text. Hours in a heading's
 * name, as in "Lunch (12-2)", are only proposed, because "Wings (8-12)" looks the same.
 */
final class ImportedHours {
  private static final Pattern BRACKET = Pattern.compile("[\\p{Ps}\\p{Pe}]");

  /**
   * Where hours can start in a heading's name: at a word, or at a time that follows no other. A
   * short word before a bracket belongs to the name, though the "mar" of "Del mar (13-16)" is also
   * a Tuesday.
   */
  private static final Pattern START =
      Pattern.compile(
          "(?i)(?<![\\p{L}\\p{M}\\p{Nd}:.-])(?:mon|tue|wed|thu|fri|sat|sun|(?!\\p{L}{1,3} ?\\p{Ps})\\p{L})"
              + "|(?<![\\p{IsLatin}\\p{Nd}:.-])\\p{Nd}|(?<=\\p{IsKatakana})\\p{IsHan}");

  /** Hours in brackets may have more words behind them. */
  private static final Pattern AFTER_BRACKET = Pattern.compile("\\p{Pe}.*");

  private static final int STARTS_MAX = 12;

  /** The first number of a heading, unless it counts people, as in "Dinner for 4-6". */
  private static final Pattern FIRST_HOUR =
      Pattern.compile(
          "(?iu)\\D*+(?<!\\b(?:for|für|voor|pour|para|per) )([0-9]{1,2})(?:[:.][0-9]{2})?");

  /** A meal, in folded words, and the hours of the day in which it can start. */
  private record Meal(Pattern words, int earliest, int latest) {
    Meal(String words, int earliest, int latest) {
      this(Pattern.compile("\\b(?:" + words + ")"), earliest, latest);
    }
  }

  private static final List<Meal> MEALS =
      List.of(
          new Meal(
              "breakfast|brunch|morning|desayuno|petits?.dej|fruhstuck|ontbijt|colazion|pequeno.almoco|cafe da manha",
              5,
              11),
          new Meal("lunch|almuerzo|comida|dejeuner|mittag|pranzo|almoco", 10, 15),
          new Meal("afternoon|merienda|gouter|nachmittag|merenda", 13, 18),
          new Meal("dinner|supper|evening|cenas?\\b|diner|souper|soir|abend|avond|jantar", 16, 23));

  /** Hours that the owner can accept for a heading. */
  record Proposal(String section, String hours) {}

  /** Each text as it will be shown, so that it is parsed once; null if it cannot be read. */
  private final Map<String, String> lines = new HashMap<>();

  private final Map<String, String> ofHeadings = new HashMap<>();
  private final Set<String> unused = new LinkedHashSet<>();

  private final Language language;

  private ImportedHours(Language language) {
    this.language = language;
  }

  /**
   * The file with its hours as they were understood. Other hours stay as written, and are reported
   * as unused.
   */
  static MenuImportResult checked(MenuImportResult file, Language language) {
    ImportedHours hours = new ImportedHours(language);
    return file.with(file.dishes().stream().map(hours::checked).toList(), hours.unused);
  }

  private ImportedDish checked(ImportedDish dish) {
    ImportedTerms terms = dish.termsOrNone();
    String ofHeading = line(terms.sectionHours());
    if (ofHeading != null) {
      String first =
          ofHeadings.computeIfAbsent(MenuSorting.key(MenuMerge.heading(dish)), any -> ofHeading);
      if (!first.equals(ofHeading)) {
        unused.add(
            language.text(
                "The section hours {{hours}} differ from those of the section's first dish.",
                Map.of("hours", ofHeading)));
      }
    }
    // An export names its dish, which then keeps the hours that it has.
    boolean isOff =
        dish.id() == null
            && dish.onMenu()
            && (isUnread(terms.hours()) || isUnread(terms.sectionHours()));
    if (isOff) {
      unused.add(
          language.text(
              "{{dish}} stays off the menu, because its selling times cannot be read.",
              Map.of("dish", dish.name())));
    }
    return (isOff ? dish.offMenu() : dish)
        .with(
            dish.options(),
            terms.withHours(
                Optional.ofNullable(line(terms.hours())).orElse(terms.hours()),
                ofHeading == null ? terms.sectionHours() : ofHeading));
  }

  private boolean isUnread(String text) {
    return text != null && line(text) == null;
  }

  private String line(String text) {
    if (text != null && !lines.containsKey(text)) {
      try {
        lines.put(text, WeeklyHoursParser.written(parse(text, language).toTemplate()));
      } catch (IllegalArgumentException unread) {
        lines.put(text, null);
        String start =
            text.codePoints()
                .limit(Bounds.NAME_CHARS)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        unused.add(
            language.text(
                "The hours \"{{hours}}\" were not imported. {{reason}}",
                Map.of("hours", start, "reason", unread.getMessage())));
      }
    }
    return lines.get(text);
  }

  /**
   * @throws IllegalArgumentException with a message for the owner
   */
  private static OpeningHours parse(String text, Language language) {
    if (text.length() > Bounds.TEXT_CHARS) {
      throw new IllegalArgumentException(language.text("The text is too long.", Map.of()));
    }
    try {
      return RestaurantSettingsRequest.Hours.limit("/hours", BRACKET.matcher(text).replaceAll(" "));
    } catch (RequestRefused refused) {
      throw new IllegalArgumentException(refused.problem().detailIn(language), refused);
    }
  }

  /** Hours that cannot be read leave the stored ones, so that a typing error lifts no limit. */
  static OpeningHours parseOr(String text, OpeningHours stored) {
    try {
      return parse(text, Language.english());
    } catch (IllegalArgumentException reported) {
      return stored;
    }
  }

  /** For the headings that have hours neither in the file nor on the menu. */
  static List<Proposal> proposed(List<ImportedDish> dishes, RestaurantConfiguration kitchen) {
    Set<String> seen = new HashSet<>();
    kitchen.headings().stream()
        .filter(rules -> rules.availability().hours() != null)
        .forEach(rules -> seen.add(MenuSorting.key(rules.name())));
    dishes.stream()
        .filter(dish -> dish.termsOrNone().sectionHours() != null)
        .forEach(dish -> seen.add(MenuSorting.key(MenuMerge.heading(dish))));
    List<Proposal> proposals = new ArrayList<>();
    for (ImportedDish dish : dishes) {
      String heading = MenuMerge.heading(dish);
      if (heading.length() <= Bounds.NAME_CHARS
          && proposals.size() < Bounds.LIMITED_HEADINGS
          && seen.add(MenuSorting.key(heading))) {
        inName(heading).ifPresent(proposals::add);
      }
    }
    return proposals;
  }

  /** The hours in the name of this heading of the file, even if the menu already has some. */
  static Optional<Proposal> proposal(List<ImportedDish> dishes, String heading) {
    return dishes.stream()
        .map(MenuMerge::heading)
        .filter(heading::equalsIgnoreCase)
        .findFirst()
        .flatMap(ImportedHours::inName);
  }

  private static Optional<Proposal> inName(String heading) {
    return hoursIn(heading)
        .or(() -> withHalfOfDay(heading).flatMap(ImportedHours::hoursIn))
        .map(hours -> new Proposal(heading, hours));
  }

  /** "8-11" alone may be in the morning or at night, but not if the heading names the meal. */
  private static Optional<String> withHalfOfDay(String heading) {
    Matcher first = FIRST_HOUR.matcher(heading);
    if (!first.lookingAt()) {
      return Optional.empty();
    }
    int hour = Integer.parseInt(first.group(1));
    String folded = FoldedText.of(heading);
    return MEALS.stream()
        .filter(meal -> meal.words.matcher(folded).find())
        .limit(1)
        .flatMap(
            meal ->
                Stream.of(hour, hour + 12).filter(it -> it >= meal.earliest && it <= meal.latest))
        .findFirst()
        .map(
            meant ->
                heading.substring(0, first.end())
                    + (meant < 12 ? "am" : "pm")
                    + heading.substring(first.end()));
  }

  /** The longest end of the name, or of its brackets, that has a digit and reads as hours. */
  private static Optional<String> hoursIn(String heading) {
    ImportedHours hours = new ImportedHours(Language.english());
    Matcher starts = START.matcher(heading);
    for (int tried = 0; tried < STARTS_MAX && starts.find(); tried++) {
      String end = heading.substring(starts.start());
      for (String text : List.of(end, AFTER_BRACKET.matcher(end).replaceFirst(""))) {
        String line = text.chars().anyMatch(Character::isDigit) ? hours.line(text) : null;
        if (line != null) {
          return Optional.of(line);
        }
      }
    }
    return Optional.empty();
  }

  /** The dishes with these hours for their headings. */
  static List<ImportedDish> with(List<ImportedDish> dishes, List<Proposal> accepted) {
    Map<String, String> hours = new HashMap<>();
    accepted.forEach(proposal -> hours.put(proposal.section, proposal.hours));
    return dishes.stream()
        .map(
            dish -> {
              ImportedTerms terms = dish.termsOrNone();
              String ofHeading = hours.getOrDefault(MenuMerge.heading(dish), terms.sectionHours());
              return dish.with(dish.options(), terms.withHours(terms.hours(), ofHeading));
            })
        .toList();
  }
}
