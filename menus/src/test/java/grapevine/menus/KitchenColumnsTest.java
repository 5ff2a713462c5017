package grapevine.menus;

import static grapevine.menus.TestImports.columns;
import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.json;
import static grapevine.menus.TestImports.read;
import static grapevine.menus.TestImports.unused;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where an import finds the numbers and kitchen names of dishes, and where it must not. */
@NullMarked
class KitchenColumnsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "No",
        "No.",
        "NO.",
        "Nr.",
        "#",
        "N°",
        "Nº",
        "№",
        "Dish no.",
        "menu_number",
        "Nummer",
        "Número",
        "编号",
        "番号",
        "Item #"
      })
  void a_column_of_numbers_is_known_in_each_language(String name) {
    assertThat(words(read(name + ",Dish,Price\n18.00,Curry,8.50\n18a,Satay,9.00\n,Tea,2.00")))
        .containsExactly("18 null", "18a null", "null null");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SKU", "id", "Artikelnummer", "Art.-Nr.", "Product number", "商品番号", "Row"})
  void an_article_number_or_an_id_is_no_dish_number(String name) {
    assertThat(unused(read(name + ",Dish,Price\n18,Curry,8.50\n19,Satay,9.00")))
        .containsExactly("COLUMN " + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10011 10012 10013 10014", "1 2 1 2"})
  void long_numbers_and_those_that_start_again_are_no_dish_numbers(String numbers) {
    String file = "No.,Dish,Price\n%s,Soup,4.50\n%s,Rolls,3.50\n%s,Curry,8.50\n%s,Satay,9.00";

    assertThat(unused(read(file.formatted((Object[]) numbers.split(" ", -1)))))
        .containsExactly("COLUMN No.");
  }

  @Test
  void a_column_of_numbers_never_becomes_the_price() {
    assertThat(read("编号,菜名,分类\n101,Curry,Mains\n102,Satay,Mains").refused())
        .isEqualTo(FileRejectionReason.NO_PRICE_COLUMN);
    assertThat(read("SKU,菜名,分类\n101,Curry,Mains\n102,Satay,Mains").refused())
        .isEqualTo(FileRejectionReason.NO_PRICE_COLUMN);
    assertThat(read("1,Soup\n2,Curry\n3,Satay").refused())
        .isEqualTo(FileRejectionReason.NOT_A_MENU);
    assertThat(columns(read("Nº,Dish,Chicken,Beef\n1,Curry,8.50,9.00\n2,Satay,8.70,9.20")))
        .containsExactly("A number", "B name", "C price?", "D price?");
    assertThat(columns(read("1,Soup,4.50\n2,Curry,8.50\n3,Satay,9.00")))
        .containsExactly("A number?", "B name?", "C price?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Kitchen name",
        "KitchenName",
        "kitchen_internal_name",
        "Küchenname",
        "Keukennaam",
        "Nom en cuisine",
        "Nombre en cocina"
      })
  void a_column_of_kitchen_names_is_known_in_each_language(String name) {
    MenuImportResult menu = read(name + ",Dish,Price\nCHK CUR,Curry,8.50");

    assertThat(words(menu)).containsExactly("null CHK CUR");
    assertThat(menu.reading().notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Chinese name",
        "Chinese",
        "Name (zh)",
        "Name in Chinese",
        "中文",
        "中文名称",
        "中文菜名",
        "菜名",
        "Chinesischer Name",
        "Nom chinois",
        "Nombre en chino",
        "Chinese naam",
        "Name 2"
      })
  void names_in_another_script_are_for_the_kitchen_and_the_owner_is_told(String name) {
    for (String dish : List.of("Dish", "English")) {
      MenuImportResult menu = read(name + "," + dish + ",Price\n咖喱鸡,Curry,8.50");

      assertThat(dishes(menu)).containsExactly("Curry 850");
      assertThat(words(menu)).containsExactly("null 咖喱鸡");
      assertThat(menu.reading().notes())
          .singleElement()
          .asString()
          .contains("“" + name + "” was read as kitchen names");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name,Price,Name (fr)\nSoup,4.50,Soupe",
        "Name,Price,Name (zh),Name (ja)\nSoup,4.50,汤,スープ",
        "Name,Price,Name (zh),Description (zh)\nSoup,4.50,汤,很好喝",
        "Name,Price,中文描述\nSoup,4.50,很好喝",
        "中文,Price\n汤,4.50"
      })
  void translations_for_customers_and_the_only_names_are_no_kitchen_names(String file) {
    assertThat(words(read(file))).containsExactly("null null");
  }

  @Test
  void the_owner_can_choose_both_columns_or_none() {
    String file = "No.,PLU,Dish,Chinese name,Polish name,Price\n1,18,Soup,汤,Zupa,4.50";

    assertThat(words(read(file, "number=PLU", "kitchen=E"))).containsExactly("18 Zupa");
    assertThat(words(read(file, "number=none", "kitchen=none"))).containsExactly("null null");
  }

  @Test
  void headings_spare_numbers_and_sizes_keep_their_meaning() {
    MenuImportResult menu =
        read(
            """
        No.,Dish,Chinese name,Size,Price
        ,Soups,汤类,,
        1,Wonton soup,云吞汤,Small,4.00
        2,,,Large,6.00
        3,,,,
        4,Crab soup,-,,5.00
        """);

    assertThat(dishes(menu)).containsExactly("Soups: Wonton soup 400", "Soups: Crab soup 500");
    assertThat(words(menu)).containsExactly("1 云吞汤", "4 null");
    assertThat(unused(menu)).containsExactly("VALUE 2 Chinese name: 汤类", "VALUE 4 No.: 2");
    assertThat(menu.left()).extracting(SkippedRow::row).containsExactly(5);
  }

  @Test
  void a_square_export_has_kitchen_names_and_its_sku_is_no_number() {
    assertThat(
            words(
                read("Item Name,Variation Name,Kitchen Name,SKU,Price\nCurry,Regular,CUR,18,8.50")))
        .containsExactly("null CUR");
  }

  @Test
  void an_owner_can_add_both_columns_to_an_export() {
    assertThat(
            words(
                read(
                    "Dish id,No.,Dish,中文,Price (£),Option,Choice,Adds (£)\na,18,Curry,咖喱鸡,8.50,,,")))
        .containsExactly("18 咖喱鸡");
  }

  @Test
  void gloriafood_has_kitchen_names_for_dishes_and_choices() {
    String size =
        """
        {'name':'%s','price':0,'groups':[{'name':'Extras','options':[
          {'name':'Egg','price':1,'extras':{'menu_option_kitchen_internal_name':'蛋'}},
          {'name':'Ham','price':1,'extras':{'menu_option_kitchen_internal_name':'Ham %1$s'}}]}]}""";
    MenuImportResult menu =
        json(
            """
        {'restaurant_id':1,'categories':[{'name':'Mains','items':[
          {'name':'Rice','price':8.5,'extras':{'menu_item_kitchen_internal_name':'饭'},'sizes':[%s,%s]},
          {'name':'Soup','price':4.5,'kitchen_internal_name':'汤','extras':null}]}]}"""
                .formatted(size.formatted("S"), size.formatted("L")));

    assertThat(words(menu)).containsExactly("null 饭", "null 汤");
    assertThat(menu.dishes().get(0).options().get(1).choices())
        .extracting(ImportedChoice::kitchenName)
        .containsExactly("蛋", null);
    assertThat(unused(menu))
        .containsExactly("VALUE Kitchen names that differ by size: Ham S, Ham L");
  }

  private static List<String> words(MenuImportResult menu) {
    assertThat(menu.refused()).isNull();
    return menu.dishes().stream().map(dish -> dish.number() + " " + dish.kitchenName()).toList();
  }
}
