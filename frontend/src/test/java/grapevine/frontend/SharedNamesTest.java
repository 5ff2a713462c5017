package grapevine.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.QuotedLine;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Dishes of one name are different dishes. */
class SharedNamesTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String starter;
  private String main;

  @BeforeEach
  void open() {
    shop = new Shop(frontEnd);
    starter = shop.addDish("Starters", "Lamb tikka", 450);
    main = shop.addDish("Mains", "Lamb tikka", 950);
  }

  @Test
  void a_line_has_its_heading_if_another_dish_of_the_menu_has_its_name() {
    String chips = shop.addDish("Sides", "Chips", 300);
    assertThat(headings(shop.quote("ann", shop.basket(main, chips)))).containsExactly("Mains", "");
    JsonNode placed = Shop.done(shop.order("ann", shop.basket(starter, main, chips)));
    assertThat(headings(placed)).containsExactly("Starters", "Mains", "");

    shop.put("/menu/items/" + starter, "{'category':'Small plates'}");
    assertThat(headings(shop.get("/orders").at("/items/0")))
        .containsExactly("Starters", "Mains", "");
  }

  @Test
  void case_and_accents_do_not_tell_names_apart() {
    String cake = shop.addDish("Cakes", "\u00c9clair", 300);
    String ice = shop.addDish("Ices", "ECLAIR", 300);
    assertThat(headings(shop.quote("ann", shop.basket(cake, ice))))
        .containsExactly("Cakes", "Ices");
  }

  /** R26: members of the last release would refuse the field. */
  @Test
  void below_level_6_an_order_is_placed_at_once_without_headings() {
    frontEnd.cluster().hasLevel(QuotedLine.HEADING_LEVEL - 1);
    assertThat(headings(Shop.done(shop.order("ann", shop.basket(main))))).containsExactly("");
    frontEnd.cluster().hasLevel(QuotedLine.HEADING_LEVEL);
    assertThat(headings(shop.get("/orders").at("/items/0"))).as("as stored").containsExactly("");
  }

  private static List<String> headings(JsonNode priced) {
    return priced.path("lines").valueStream().map(line -> line.path("heading").asText()).toList();
  }
}
