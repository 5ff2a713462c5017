package grapevine.benchmark;

import grapevine.common.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates fictional restaurants around one postcode. The same restaurant number always produces
 * the same restaurant.
 *
 * @param dishes how many each restaurant has
 */
public record SyntheticCity(int dishes) {
  static final String POSTCODE = "DH1 3LE";
  private static final double LATITUDE = 54.773;
  private static final double LONGITUDE = -1.576;

  /** About a kilometre, in degrees of latitude. */
  private static final double SPREAD = 0.01;

  private static final String[] MANNERS = {
    "Crispy", "Spicy", "Smoky", "Sweet", "Royal", "House", "Lemon", "Garlic", "Honey", "Grilled"
  };
  private static final String[] INGREDIENTS = {
    "Chicken", "Lamb", "Tofu", "Prawn", "Beef", "Halloumi", "Aubergine", "Mushroom", "Salmon"
  };
  private static final String[] DISHES = {
    "Pizza", "Curry", "Burger", "Noodles", "Salad", "Wrap", "Pie", "Soup", "Stew", "Kebab", "Ramen"
  };
  private static final List<String> CUISINES =
      List.of("pizza", "indian", "burger", "chinese", "thai", "japanese", "kebab", "vegan");

  byte[] profile(int number) {
    Random random = new Random(number);
    return Json.bytes(
        Map.of(
            "name",
            name(number, random),
            "cuisines",
            List.of(cuisine(number)),
            "latitude",
            LATITUDE + SPREAD * random.nextGaussian(),
            "longitude",
            LONGITUDE + SPREAD * random.nextGaussian(),
            "radiusMetres",
            10_000));
  }

  /** The restaurant's menu as a CSV file. Each restaurant has one dish that no other one has. */
  byte[] menu(int number) {
    Random random = new Random(-number);
    StringBuilder file = new StringBuilder("Category,Name,Price\n");
    for (int dish = 0; dish < dishes; dish++) {
      String name = dish == 0 ? "Special " + special(number) : one(MANNERS, random);
      file.append("Mains,")
          .append(name)
          .append(' ')
          .append(one(INGREDIENTS, random))
          .append(' ')
          .append(one(DISHES, random))
          .append(' ')
          .append(dish)
          .append(",9.50\n");
    }
    return file.toString().getBytes(StandardCharsets.UTF_8);
  }

  public static String name(int number, Random random) {
    return one(MANNERS, random) + " " + one(INGREDIENTS, random) + " No. " + number;
  }

  public static String cuisine(int number) {
    return CUISINES.get(number % CUISINES.size());
  }

  public static String dish(Random random) {
    return one(MANNERS, random) + " " + one(INGREDIENTS, random) + " " + one(DISHES, random);
  }

  static String special(int number) {
    return "x" + number + "x";
  }

  /** Half of the restaurants close in the afternoon. */
  byte[] hours(int number) {
    List<List<String>> day = List.of(List.of("00:00", number % 2 == 0 ? "24:00" : "15:00"));
    return Json.bytes(Map.of("hours", Map.of("mon-sun", day)));
  }

  private static String one(String[] words, Random random) {
    return words[random.nextInt(words.length)];
  }
}
