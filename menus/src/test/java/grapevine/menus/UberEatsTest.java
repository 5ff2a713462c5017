package grapevine.menus;

import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.json;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What the menus and the store pages of Uber Eats say beyond names and prices. */
@NullMarked
class UberEatsTest {
  private static final String MORNINGS =
      "'hours_of_week': [{'day_of_week': 'monday', 'time_periods': [{'start_time': '09:00', 'end_time': '13:00'}]}]";

  private static final String EXTRAS =
      """
      {'categories': [{'id': 'm', 'title': 'Mains', 'entities': [{'id': 'b'}, {'id': 'w'}]}],
       'modifier_groups': [{'id': 'g', 'title': 'Extras', 'modifier_options': [{'id': 'p'}, {'id': 'e'}, {'id': 'd'}],
         'quantity_info': {'quantity': {'max_permitted': 3, 'charge_above': 2},
           'overrides': [{'context_type': 'ITEM', 'context_value': 'w', 'quantity': {'max_permitted': 3}}]}}],
       'items': [{'id': 'b', 'title': 'Burger', 'price_info': {'price': 800}, 'modifier_group_ids': {'ids': ['g']}},
         {'id': 'w', 'title': 'Wrap', 'price_info': {'price': 700}, 'modifier_group_ids': {'ids': ['g']}},
         {'id': 'p', 'title': 'Patty', 'quantity_info': {'quantity': {'max_permitted': 2}},
          'price_info': {'price': 200, 'overrides': [{'context_type': 'ITEM', 'context_value': 'w', 'price': 250}]}},
         {'id': 'e', 'title': 'Egg', 'price_info': {'price': 100}, 'quantity_info': {'quantity': {'max_permitted': 1}}},
         {'id': 'd', 'title': 'Dip', 'price_info': {'price': 100}, 'quantity_info': {'quantity': {'max_permitted': 3, 'charge_above': 1}}}]}
      """;

  @Test
  void a_stores_page_gives_its_dishes_under_their_heading() {
    MenuImportResult menu =
        json(
            """
            {'data': {'title': 'The Urn', 'rating': {'ratingValue': 4.5, 'reviewCount': '31'},
             'catalogSectionsMap': {'a1': [
              {'type': 'HORIZONTAL_GRID', 'payload': {'standardItemsPayload': {'title': {'text': 'Featured'},
               'catalogItems': [{'uuid': 'p', 'title': 'Pie', 'price': 950}]}}},
              {'type': 'VERTICAL_GRID', 'payload': {'standardItemsPayload': {'title': {'text': 'Mains'},
               'catalogItems': [{'uuid': 'p', 'title': 'Pie', 'price': 950, 'hasCustomizations': true},
                {'uuid': 's', 'title': 'Stew', 'price': 1100, 'isSoldOut': true},
                {'uuid': 'z', 'title': 'Pizza', 'price': 0, 'hasCustomizations': true}]}}}]}}}
            """);

    assertThat(dishes(menu)).containsExactly("Mains: Pie 950", "Mains: Stew 1100");
    assertThat(menu.dishes().get(1).termsOrNone().soldOut()).isTrue();
    assertThat(menu.left()).extracting(SkippedRow::name).containsExactly("Pizza");
    assertThat(unused(menu))
        .contains(
            "OPTION The options of Pie, which the file does not list",
            "PART Pie under Featured",
            "PART data.rating");
  }

  @Test
  void a_dish_keeps_its_own_hours() {
    ImportedDish dish =
        json(wings("'visibility_info': {'hours': [{" + MORNINGS + "}]}")).dishes().get(0);

    assertThat(dish.termsOrNone().hours()).isEqualTo("monday 09:00-13:00");
    assertThat(dish.onMenu()).isTrue();
  }

  @Test
  void a_dish_for_certain_dates_stays_off_the_menu() {
    MenuImportResult menu =
        json(wings("'visibility_info': {'hours': {'end_date': '2026-12-24', " + MORNINGS + "}}"));

    assertThat(menu.dishes().get(0).onMenu()).isFalse();
    assertThat(unused(menu))
        .contains("VALUE Wings stays off the menu, because its selling times cannot be read.");
  }

  @Test
  void allergens_are_among_the_nutrition_values() {
    assertThat(
            json(wings("'nutritional_info': {'allergens': ['Milk']}")).dishes().get(0).allergens())
        .containsExactly("milk");
  }

  @Test
  void prices_are_in_hundredths_even_of_the_yen() {
    byte[] file = wings("'external_data': ''").replace('\'', '"').getBytes(StandardCharsets.UTF_8);

    assertThat(dishes(MenuFileReader.read(file, Region.of("JP", "Asia/Tokyo"), PriceUnit.UNKNOWN)))
        .containsExactly("Mains: Wings 8");
  }

  @Test
  void a_choice_keeps_its_limit_and_a_group_its_free_choices_also_in_every_export() {
    MenuImportResult menu = json(EXTRAS);
    ImportedOption extras = menu.dishes().get(0).options().get(0);

    assertThat(List.of(extras.max(), extras.free())).containsExactly(3, 2);
    assertThat(extras.choices()).extracting(ImportedChoice::max).containsExactly(2, 1, null);
    Region region = Region.byDefault();
    for (byte[] file :
        List.of(
            MenuExport.csv(menu.dishes(), region, CsvDialect.of(false)),
            MenuExport.json(menu.dishes(), region),
            MenuExport.xlsx(menu.dishes(), region))) {
      assertThat(MenuFileReader.read(file, region, PriceUnit.UNKNOWN).dishes().get(0).options())
          .containsExactly(extras);
    }
  }

  @Test
  void a_rule_that_a_menu_cannot_have_is_named() {
    assertThat(unused(json(EXTRAS)))
        .contains("VALUE Extras: Dip: the rule on quantities \"charge_above 1\" was not imported.");
  }

  @Test
  void a_dish_can_have_its_own_prices_and_quantities_in_a_group() {
    ImportedOption extras = json(EXTRAS).dishes().get(1).options().get(0);

    assertThat(extras.free()).isNull();
    assertThat(extras.choices())
        .extracting(ImportedChoice::pricePence)
        .containsExactly(250, 100, 100);
  }

  private static String wings(String fields) {
    return """
        {'categories': [{'id': 'm', 'title': 'Mains', 'entities': [{'id': 'w'}]}],
         'items': [{'id': 'w', 'title': 'Wings', 'price_info': {'price': 800}, %s}]}
        """
        .formatted(fields);
  }
}
