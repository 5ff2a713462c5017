package grapevine.client;

import static grapevine.client.ClientFixture.url;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.TestClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How dish details, allergens and closed restaurants are shown to customers. */
class DishFactsTest extends ClientTestBase {
  private static final String PIE =
      """
      {"restaurantId":"r-1","demo":false,"categories":[{"name":"Pies","items":[{"id":"i-1",\
      "name":"Leek pie","pricePence":650,"diet":["vegan"],"allergens":["gluten","soya"],\
      "allergensStated":true,"description":"With a gravy of leeks, beer and a lot of patience",\
      "inStock":true,"options":[{"id":"size","name":"Size","min":1,"max":1,"choices":[{"id":"small",\
      "name":"Small","pricePence":0,"diet":["vegan"],"allergens":[]}]},{"id":"extras","name":"Extras",\
      "min":0,"max":2,"choices":[{"id":"cheese","name":"Cheese","pricePence":80,\
      "diet":["vegetarian"],"allergens":["milk"]},{"id":"secret","name":"Secret sauce",\
      "pricePence":10}]}]},{"id":"i-2","name":"Tea","pricePence":150,"diet":[],"allergens":[],\
      "allergensStated":true,"inStock":true,"options":[]},{"id":"i-3","name":"Soup",\
      "pricePence":450,"diet":[],"allergens":[],"allergensStated":false,"inStock":true,\
      "options":[]}]}]}""";

  @ParameterizedTest
  @CsvSource({"40", "80"})
  void a_menu_says_what_is_in_the_dishes_and_what_choices_change(int width) {
    client.width = width;
    client.respond(PIE);
    assertThat(client.runFirst("menu", "r-1")).isZero();
    assertThat(client.out.lines()).allMatch(line -> line.length() <= width, client.out);
    assertThat(client.out.replaceAll("\\s+", " "))
        .contains(
            "With a gravy of leeks, beer and a lot of patience vegan; allergens: gluten, soya")
        .contains("Small Extras (up to 2):")
        .contains("vegetarian, not vegan; allergens: milk")
        .contains("gluten, soya These diets and allergens cover the dish only; the basket")
        .contains("Secret sauce +\u00a30.10 2 ")
        .contains(
            "Tea \u00a31.50 allergens: none", "Soup \u00a34.50 allergens: ask the restaurant");
  }

  @Test
  void ids_are_never_cut_even_in_narrow_windows() {
    String id = "own-aaj4mr2ibfpe4wcvss2uy73veq";
    client.width = 40;
    client.respond(PIE.replace("i-1", id).replace("\"secret\"", "\"" + id + "\""));
    client.runFirst("menu", id);
    assertThat(client.out).contains("  1  " + id + "\n     Leek pie  ", "\n         " + id + "\n");
    client.respond(ApiBodies.RESTAURANTS.replace("r-1", id));
    client.runFirst("restaurants", "--postcode", "DH1");
    assertThat(client.out).contains("Saffron House", "\n   " + id + "\n");
    assertThat(client.out.lines()).allMatch(line -> line.length() <= 40, client.out);
  }

  @Test
  void a_line_of_a_basket_has_the_allergens_of_dish_and_choices() {
    client.respond(
        ApiBodies.QUOTE.replace(
            "\"linePence\"",
            "\"diet\":[\"halal\"],\"allergens\":[\"milk\",\"nuts\"],\"linePence\""));
    assertThat(client.runFirst("quote", "r-1", "--collection", "--item", "i-3")).isZero();
    assertThat(client.out).contains("     halal; allergens: milk, nuts");
    client.respond(ApiBodies.ORDER);
    assertThat(client.runFirst("show", "o-77")).isZero();
    assertThat(client.out).contains("     allergens: ask the restaurant");
  }

  @Test
  void the_dialogue_shows_the_same_before_it_asks() {
    client.respond(closed());
    client.respond(PIE);
    client.run(url(client.first), "DH1 3LE\n2\n1 1\n1\n\nq\n", "order");
    assertThat(client.out)
        .contains("vegan; allergens: gluten, soya")
        .contains("vegetarian, not vegan; allergens: milk")
        .containsPattern("columns\nOpens [A-Z][a-z]{2} ");
  }

  @Test
  void a_list_says_when_closed_restaurants_open() {
    client.respond(closed());
    assertThat(client.runFirst("restaurants", "--postcode", "DH1")).isZero();
    assertThat(client.out).containsPattern("closed.*\n   Opens [A-Z][a-z]{2} [0-9]{2}:[0-9]{2}\n");
    assertThat(client.out).containsOnlyOnce("Opens");
  }

  private static String closed() {
    Instant opening = TestClock.now().plus(Duration.ofDays(3));
    return ApiBodies.RESTAURANTS.replace(
        "\"openNow\":false", "\"openNow\":false,\"opensAt\":\"" + opening + "\"");
  }
}
