package grapevine.menus;

import static grapevine.menus.TestImports.columns;
import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.json;
import static grapevine.menus.TestImports.options;
import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import invents no dish and no price. When it is unsure, it asks. */
@NullMarked
class NothingInventedTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Handle,SKU,Name,Option 1 name,Option 1 value,Cost,Default price,Available for sale [Shop 1],Price [Shop 1]",
        "Handle,REF,Nombre,Opción 1 nombre,Opción 1 valor,Coste,Precio por defecto,Disponibles para la venta [Shop 1],Precio [Shop 1]",
        "Handle,UGS,Nom,Nom de l'option 1,Valeur de l'option 1,Coût,Prix par défaut,En vente [Shop 1],Prix [Shop 1]",
        "Handle,SKU,Artikelname,Option 1 Name,Option 1 Wert,Kosten,Standardpreis,Zum Verkauf [Shop 1],Preis [Shop 1]"
      })
  void a_loyverse_export_is_read_alike_in_each_language(String names) {
    MenuImportResult menu =
        read(
            names
                + "\npizza,10011,Pizza,Size,Small,0,1,Y,8\npizza,10012,,,Large,0,1,Y,12\npan,10013,Pan,,,0,1,N,3");

    assertThat(dishes(menu)).containsExactly("Pizza 800", "Pan 300");
    assertThat(options(menu.dishes().get(0))).containsExactly("VARIANTS Size: Small 0, Large 400");
    assertThat(menu.dishes()).extracting(ImportedDish::onMenu).containsExactly(true, false);
    assertThat(columns(menu)).noneMatch(column -> column.endsWith("?"));
  }

  @Test
  void a_loyverse_export_keeps_its_sizes_when_its_columns_are_moved() {
    MenuImportResult menu =
        read(
            "Handle,Nombre,Opción 1 valor,Opción 1 nombre,Precio [shop]\npizza,Pizza,Small,Size,8\npizza,,Large,,12");

    assertThat(options(menu.dishes().get(0))).containsExactly("VARIANTS Size: Small 0, Large 400");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Handle,REF,Nombre,Opción 1 valor,Coste,Precio [shop]\npan,10011,Pan,,0.00,3.80",
        "REF,Nombre,Coste,Precio [shop]\n10011,Pan,1.10,3.80"
      })
  void neither_an_article_number_nor_the_cost_is_a_price(String file) {
    MenuImportResult menu = read(file);

    assertThat(dishes(menu)).containsExactly("Pan 380");
    assertThat(menu.dishes().get(0).options()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Dish,Cost,Board\nSoup,0.00,4.50\nPie,0.00,9.00",
        "Soup,10011\nPie,10012\nTea,10013",
        "Dish,Amount\nPie,10015\nSoup,10011\nTart,10012\nTea,10013",
        "Dish,Nordic,Chicken,Lamb\nKorma,10011,8.50,9.50\nBhuna,10012,8.50,9.50\nSaag,10013,8.00,9.00",
        "Dish,Price,Size,Size price\nPizza,8.50,Large,4.00"
      })
  void the_owner_is_asked_if_guessed_prices_are_all_zero_or_count_up_or_have_a_rival(String file) {
    MenuImportResult menu = read(file);

    assertThat(menu.refused()).isEqualTo(FileRejectionReason.PRICE_COLUMN_UNCLEAR);
    assertThat(columns(menu)).noneMatch(column -> column.contains("price"));
  }

  @Test
  void prices_that_the_owner_or_their_name_vouches_for_are_not_doubted() {
    assertThat(dishes(read("Dish,Cost\nWater,0.00", "price=Cost"))).containsExactly("Water 0");
    assertThat(dishes(read("Dish,Price (£)\nTea,2\nSoup,3\nPie,4")))
        .containsExactly("Tea 200", "Soup 300", "Pie 400");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name,price,size,size_supplement,price_with_size\nPizza,8.50,Small,0,8.50\nPizza,8.50,Large,4.00,12.50",
        "name,price,size,price with size\nPizza,8.50,Small,\nPizza,8.50,Large,12.50",
        "name,base price,size,Surcharge (£),total price\nPizza,8.50,Small,,\nPizza,8.50,Large,4,12.50",
        "name,price,size,size extra\nPizza,8.50,Small,-\n,,Large,+£4.00",
        "Gericht;Preis;Größe;Aufpreis\nPizza;8,50;Small;\nPizza;8,50;Large;4,00"
      })
  void a_size_costs_the_base_and_its_supplement(String file) {
    MenuImportResult menu = read(file);

    assertThat(dishes(menu)).containsExactly("Pizza 850");
    assertThat(options(menu.dishes().get(0))).containsExactly("VARIANTS Size: Small 0, Large 400");
    assertThat(unused(menu)).isEmpty();
  }

  @Test
  void a_size_whose_amounts_are_unclear_or_disagree_is_left_out() {
    String file =
        """
        name,price,size,size_supplement,price_with_size
        Pizza,8.50,Large,4.00,13.50
        Pasta,7.50,Large,ask,
        Salad,,Large,2.00,
        Soup,4.50,Large,1.00,5.50
        """;

    assertThat(dishes(read(file))).containsExactly("Soup 550");
    assertThat(read(file).left())
        .extracting(SkippedRow::name)
        .containsExactly("Pizza", "Pasta", "Salad");
    assertThat(dishes(read(file, "price=price_with_size")))
        .containsExactly("Pizza 1350", "Soup 550");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'rating': {'ratingValue': 4.5, 'reviewCount': 31}",
        "'ratings': {'Food': 4.5, 'Service': 4.2}",
        "'about': {'min_order': 12.5, 'radius_km': 3.5}"
      })
  void other_numbers_in_json_are_no_dishes(String other) {
    assertThat(json("{" + other + "}").refused()).isEqualTo(FileRejectionReason.NOT_A_MENU);
    assertThat(dishes(json("{" + other + ", 'Hot': {'Coffee': 2.5}}")))
        .containsExactly("Hot: Coffee 250");
  }

  @Test
  void beside_a_list_of_dishes_numbers_under_plain_names_are_other_data() {
    assertThat(
            dishes(
                json(
                    "{'seats': {'inside': 20, 'area': 45.5}, 'items': [{'name': 'Tea', 'price': 2.5}]}")))
        .containsExactly("Tea 250");
  }

  @Test
  void a_terminals_colours_and_links_are_no_part_of_a_name() {
    assertThat(
            dishes(
                read(
                    "Dish,Price\n\033[1;31mSoup\033[0m,\033[32m4.50\033[m\n\033]8;;x\007Pie\033]8;;\007,9.00")))
        .containsExactly("Soup 450", "Pie 900");
  }
}
