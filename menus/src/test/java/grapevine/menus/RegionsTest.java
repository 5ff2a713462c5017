package grapevine.menus;

import static grapevine.menus.TestImports.columns;
import static grapevine.menus.TestImports.dishes;
import static grapevine.menus.TestImports.options;
import static grapevine.menus.TestImports.unused;
import static grapevine.menus.TestImports.workbook;
import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.icu.number.NumberFormatter;
import com.ibm.icu.util.Currency;
import com.ibm.icu.util.ULocale;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Menu files as owners write them, and as their spreadsheets save them, in other countries. */
class RegionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NL|8,50 €|850
          NL|€ 8,50|850
          NL|8,-|800
          NL|€ 1.200,–|120000
          NL|8 euro|800
          NL|8,50 incl. btw|850
          DE|1.234,50|123450
          FR|1\u202f234,50 EUR|123450
          FR|8€50|850
          FR|8,50 € TTC|850
          IE|50c|50
          CH|Fr. 8.–|800
          US|$8.50|850
          JP|¥1,200|1200
          JP|￥１，２００－|1200
          JP|1200円|1200
          JP|1,200円(税込)|1200
          JP|1,200円（税込み）|1200
          JP|\\1,200|1200
          JP|800.00|800
          KW|1.250|1250
          IS|590 kr|590
          IS|2 490 kr|2490
          IS|12.900 kr|12900
          IS|kr. 2.490,-|2490
          IS|2.490 krónur|2490
          HU|1 290 Ft|129000
          HU|1.290 Ft|129000
          HU|1.290,- Ft|129000
          HU|12 900|1290000
          CZ|1.290 Kč|129000
          CZ|129 korun|12900
          SE|95:-|9500
          DK|kr.95|9500
          CH|1'200.–|120000
          FR|1 200 €|120000
          TR|1.250 TL|125000
          RU|1 200 руб.|120000
          UA|120 грн|12000
          IN|Rs.250/-|25000
          IN|₹1,250|125000
          ID|Rp 25.000|2500000
          ID|25K|2500000
          VN|45.000đ|45000
          KR|9,000원|9000
          TW|120元|12000
          HK|$1,280|128000
          TH|60 บาท|6000
          AE|Dhs 25|2500
          EG|٢٥٫٥٠ ج.م|2550
          IQ|5,000 IQD|5000000
          AU|A$8.50|850
          """)
  void a_price_is_read_in_the_minor_unit(String country, String price, int amount) {
    assertThat(dishes(read(country, "Dish;Price\nTea;" + price))).containsExactly("Tea " + amount);
  }

  @Test
  void a_price_is_read_as_each_language_of_each_country_writes_it() {
    List<String> misread = new ArrayList<>();
    for (ULocale locale : ULocale.getAvailableLocales()) {
      if (!Region.isCountry(locale.getCountry())) {
        continue;
      }
      Region region = region(locale.getCountry());
      Currencies currencies = new Currencies(region);
      for (int amount : List.of(59, 1290)) {
        String price =
            NumberFormatter.withLocale(locale)
                .unit(Currency.getInstance(region.currency()))
                .format(amount)
                .toString();
        Integer read = ParsedPrice.read(price, currencies).pence(PriceUnit.POUNDS);
        if (read == null || read != amount * Math.pow(10, region.currencyDigits())) {
          misread.add(locale + " " + price + " " + read);
        }
      }
    }
    // The dinar has three decimals, and our own export writes them behind a point.
    assertThat(misread).singleElement().asString().startsWith("ku_Latn_IQ 1.290");
  }

  @Test
  void a_price_that_a_comma_has_cut_in_two_is_left_out() {
    assertThat(dishes(read("IN", "Dish,Price\nDal,₹250\nThali,₹1,250")))
        .containsExactly("Dal 25000");
  }

  @Test
  void a_column_with_the_currencys_local_sign_is_no_category() {
    assertThat(dishes(read("HU", "Leves;1 290;Ft\nPörkölt;2 490;Ft")))
        .containsExactly("Leves 129000", "Pörkölt 249000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NL|€ 1.200|the mark in 1.200 may separate thousands or decimals
          IT|2.500|the mark in 2.500 may separate thousands or decimals
          CZ|12,500 Kč|the mark in 12,500 may separate thousands or decimals
          JP|12.50|12.50 has decimals, but yen have none
          JP|1,000円(税抜)|the price is marked as without tax
          JP|1000円+税|the price is marked as without tax
          NL|8,50 excl. btw|the price is marked as without tax
          """)
  void a_doubtful_price_gets_a_message_that_names_the_cause(
      String country, String price, String cause) {
    MenuImportResult menu = read(country, "Dish;Price\nTea;300,00\nPie;" + price);

    assertThat(menu.left())
        .containsExactly(new SkippedRow(3, "Pie", SkippedRow.Reason.PRICE_UNCLEAR, null));
    assertThat(unused(menu)).singleElement().asString().startsWith("VALUE 3 Pie: " + cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          IE|Dish;Price/Tea;£2.50|OTHER_CURRENCY
          IE|Dish;Price (GBP)/Tea;2.50|OTHER_CURRENCY
          IE|All prices in pounds/Dish;Price/Tea;2.50|OTHER_CURRENCY
          JP|商品名;価格;通貨/茶;300;USD|OTHER_CURRENCY
          GB|Dish;Price/Tea;300円|OTHER_CURRENCY
          HU|Dish;Price/Tea;590 kr|OTHER_CURRENCY
          NL|Naam;Prijs/Thee;3|PRICES_AMBIGUOUS
          NL|Naam;Prijs excl. btw/Thee;2,50|PRICES_WITHOUT_TAX
          FR|Plat;Prix HT/Thé;2,50|PRICES_WITHOUT_TAX
          DE|Alle Preise zzgl. MwSt./Gericht;Preis/Tee;2,50|PRICES_WITHOUT_TAX
          JP|商品名;税抜価格/茶;300|PRICES_WITHOUT_TAX
          JP|商品名;価格(税別)/茶;300|PRICES_WITHOUT_TAX
          JP|商品名;価格/茶;300/※価格はすべて税抜です|PRICES_WITHOUT_TAX
          """)
  void a_file_without_usable_prices_is_refused(
      String country, String file, FileRejectionReason reason) {
    assertThat(read(country, file.replace('/', '\n')).refused()).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NL|Categorie;Naam;Prijs excl. btw;Prijs incl. btw/A;B;2,75;3,00
          NL|Categorie;Naam (EN);Naam (NL);Prijs (€)/A;C;B;3
          DE|Kategorie;Bezeichnung;Preis in Euro/A;B;3
          FR|Catégorie;Nom du plat;Prix TTC/A;B;3,00
          ES|CATEGORIA;Plato;Precio en €/A;B;3
          JP|カテゴリ;商品名;本体価格;価格（税込）/A;B;273;300
          JP|ｶﾃｺﾞﾘｰ;メニュー;値段(円)/A;B;300
          GB|Category;商品名;Name;Price/A;C;B;3.00
          """)
  void columns_are_known_by_their_names_in_each_language(String country, String file) {
    MenuImportResult menu = read(country, file.replace('/', '\n'));

    assertThat(dishes(menu)).containsExactly("A: B 300");
    assertThat(columns(menu)).noneMatch(column -> column.endsWith("price?"));
  }

  @Test
  void a_menu_that_a_dutch_excel_saved_is_read() {
    MenuImportResult menu =
        read(
            "NL",
            "windows-1252",
            """
            sep=;
            Categorie;Gerecht;Omschrijving;Prijs klein;Prijs groot;Btw;Allergenen;Vegetarisch;Beschikbaar
            Soep;Tomatensoep;"Met room; vers";€ 4,50;€ 6,-;9%;Selderij en melk;WAAR;WAAR
            Toe;Crème brûlée;;€ 7,25;;9%;geen;ONWAAR;ONWAAR
            """);

    assertThat(dishes(menu)).containsExactly("Soep: Tomatensoep 450", "Toe: Crème brûlée 725");
    assertThat(options(menu.dishes().get(0)))
        .containsExactly("VARIANTS Formaat: klein 0, groot 150");
    assertThat(menu.dishes())
        .extracting(ImportedDish::allergens)
        .containsExactly(List.of("celery", "milk"), List.of());
    assertThat(menu.dishes())
        .extracting(ImportedDish::diet)
        .containsExactly(List.of("vegetarian"), List.of());
    assertThat(menu.dishes()).extracting(ImportedDish::onMenu).containsExactly(true, false);
    assertThat(menu.dishes()).extracting(dish -> dish.taxPercent().intValue()).containsOnly(9);
    assertThat(unused(menu)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"windows-31j", "UTF-16", "UTF-8"})
  void a_menu_that_a_japanese_excel_saved_is_read(String charset) {
    MenuImportResult menu =
        read(
            "JP",
            charset,
            """
            カテゴリ,商品名,説明,価格,アレルギー
            丼,親子丼,表面はとろとろ,"\\1,200",小麦・卵
            麺,天ざるそば,,980円,（一部にえび、そばを含む）
            麺,かけうどん,,1,100,
            """);

    assertThat(dishes(menu)).containsExactly("丼: 親子丼 1200", "麺: 天ざるそば 980");
    assertThat(menu.dishes())
        .extracting(ImportedDish::allergens)
        .containsExactly(List.of("wheat", "eggs"), List.of("shrimp", "buckwheat"));
    assertThat(menu.left()).extracting(SkippedRow::name).containsExactly("かけうどん");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NL|[$€-413] #,##0|Tea 120000
          DE|#,##0\\ "€"|Tea 120000
          JP|"¥"#,##0|Tea 1200
          JP|#,##0"円"|Tea 1200
          JP|[$¥-411]#,##0|Tea 1200
          JP|General|Tea 1200
          """)
  void the_format_of_a_cell_can_state_the_regions_currency(
      String country, String format, String dish) throws IOException {
    byte[] file = workbook(format, "Menu\nDish,Price\nTea,1200");

    assertThat(dishes(MenuFileReader.read(file, region(country), PriceUnit.UNKNOWN)))
        .containsExactly(dish);
  }

  @Test
  void structured_data_is_read_in_the_regions_currency_only() {
    String page =
        "{\"@type\": \"MenuItem\", \"name\": \"茶\", \"offers\": {\"price\": 300, \"priceCurrency\": \"JPY\"}}";
    String gloriaFood =
        "{\"currency\": \"EUR\", \"categories\": [{\"groups\": [], \"items\": [{\"name\": \"Tea\", \"price\": 2.5}]}]}";

    assertThat(dishes(read("JP", page))).containsExactly("茶 300");
    assertThat(dishes(read("IE", gloriaFood))).containsExactly("Tea 250");
    assertThat(read("IE", page).refused()).isEqualTo(FileRejectionReason.OTHER_CURRENCY);
    assertThat(read("JP", gloriaFood).refused()).isEqualTo(FileRejectionReason.OTHER_CURRENCY);
  }

  @Test
  void an_allergen_counts_only_as_the_regions_list_names_it() {
    assertThat(Allergens.read("wheat", Region.of("CA", "America/Toronto")))
        .containsExactly("wheat", "gluten");
    assertThat(Allergens.read("wheat, prawns, walnut", region("IE")))
        .containsExactly("gluten", "crustaceans", "nuts");
    assertThat(Allergens.read("wheat, prawns, walnut", region("US")))
        .containsExactly("wheat", "crustaceans", "nuts");
    assertThat(Allergens.read("wheat, prawns, walnut", region("JP")))
        .containsExactly("wheat", "shrimp", "walnuts");
    // Gluten may or may not come from wheat.
    assertThat(Allergens.read("milk, gluten", region("US"))).isNull();
    assertThat(Allergens.whyUnread("milk, gluten", Translator.english(region("US"))))
        .isEqualTo("\"gluten\" is not one of the 9 allergens");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"niet vegetarisch", "vegetarisch/vegan auf Anfrage", "végétarien, sur demande"})
  void a_diet_that_is_denied_or_conditional_is_not_stated(String text) {
    assertThat(Diets.read(text, Diets.LETTERS).diets()).isEmpty();
  }

  @Test
  void an_export_comes_back_in_every_country() {
    for (String country : Region.countries()) {
      Region region = region(country);
      List<ImportedDish> dishes =
          List.of(
              new ImportedDish(
                  null,
                  "丼",
                  "親子丼",
                  null,
                  1250,
                  true,
                  List.of(),
                  region.conventions().allergens(),
                  List.of()));

      for (byte[] file :
          List.of(
              MenuExport.csv(dishes, region, CsvDialect.DECIMAL_POINT),
              MenuExport.json(dishes, region))) {
        MenuImportResult menu = MenuFileReader.read(file, region, PriceUnit.UNKNOWN);
        assertThat(menu.dishes()).as(country).isEqualTo(dishes);
        assertThat(menu.reading().form()).as(country).isEqualTo("Grapevine");
      }
    }
  }

  @Test
  void an_export_names_its_currency_so_that_no_other_region_reads_it() {
    List<ImportedDish> dishes = read("JP", "商品名,価格\n茶,300").dishes();
    Region tokyo = region("JP");

    assertThat(
            new String(
                MenuExport.csv(dishes, tokyo, CsvDialect.DECIMAL_POINT), StandardCharsets.UTF_8))
        .contains("Price (¥)", ",300,");
    for (byte[] file :
        List.of(
            MenuExport.csv(dishes, tokyo, CsvDialect.DECIMAL_POINT),
            MenuExport.json(dishes, tokyo),
            MenuExport.xlsx(dishes, tokyo))) {
      assertThat(MenuFileReader.read(file, region("IE"), PriceUnit.POUNDS).refused())
          .isEqualTo(FileRejectionReason.OTHER_CURRENCY);
    }
    assertThat(new String(MenuExport.json(List.of(), Region.byDefault()), StandardCharsets.UTF_8))
        .isEqualTo("{\"dishes\":[],\"left\":[]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name,price,price_with_tax
          name,price,priceWithTax
          name,price,price incl. VAT
          name,price,Price (tax included)
          Gericht,Preis,Bruttopreis
          Plat,Prix,Prix TTC
          料理,価格,税込価格
          """)
  void of_two_prices_the_one_with_tax_is_taken(String names) {
    assertThat(dishes(read("JP", names + "\nNoodles,500,550"))).containsExactly("Noodles 550");
  }

  @ParameterizedTest
  @CsvSource({"el,en", "Greek,English", "Ελληνικά,Αγγλικά", "el-GR,en-GB", "GR,EN"})
  void a_dish_with_a_row_in_each_language_is_imported_once(String own, String other) {
    MenuImportResult menu =
        read(
            "GR",
            "Name;Price;Language\nSalad;6,50;%2$s\nΣαλάτα;6,50;%1$s\nBread;1,20;%2$s\nΨωμί;1,20;%1$s"
                .formatted(own, other));

    assertThat(dishes(menu)).containsExactly("Σαλάτα 650", "Ψωμί 120");
    assertThat(unused(menu)).singleElement().asString().endsWith("(2)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Name;Price;Language/Σαλάτα;6,50;el/Ψωμί;1,20;el/Salad;6.50;en/Tea;2,00;en | Tea 200
          Id;Name;Price;Language/1;Σαλάτα;6,50;el/2;Ψωμί;1,20;el/1;Salad;7,00;en/3;Tea;1,20;en | Tea 120
          """)
  void a_dish_that_exists_only_in_the_other_language_is_kept(String rows, String kept) {
    MenuImportResult menu = read("GR", rows.replace('/', '\n'));

    assertThat(dishes(menu)).containsExactly("Σαλάτα 650", "Ψωμί 120", kept);
    assertThat(unused(menu)).anyMatch(text -> text.endsWith("\"en\" that repeat a dish (1)"));
  }

  @Test
  void a_column_may_name_the_regions_language_in_that_language() {
    String file = "Name (English);Name (Deutsch);Preis\nSoup;Suppe;4,50";

    assertThat(dishes(read("DE", file))).containsExactly("Suppe 450");
  }

  @ParameterizedTest
  @CsvSource({"priceExclVat", "priceWithoutTax", "price_ex_tax"})
  void a_joined_name_can_say_that_prices_are_without_tax(String name) {
    assertThat(read("IE", "name," + name + "\nSoup,4.50").refused())
        .isEqualTo(FileRejectionReason.PRICES_WITHOUT_TAX);
  }

  @Test
  void the_report_is_in_the_owners_language_and_the_dishes_are_not() {
    byte[] file =
        "Plat;Prix;Taille;Allergènes\nSoupe;4,50;;sable\nSoupe;6,50;Grande;sable"
            .getBytes(StandardCharsets.UTF_8);
    MenuImportResult inEnglish = MenuFileReader.read(file, region("FR"), PriceUnit.UNKNOWN);
    MenuImportResult inFrench =
        MenuFileReader.read(
            file,
            region("FR"),
            PriceUnit.UNKNOWN,
            ImportOverrides.NONE,
            Language.find("fr").orElseThrow(),
            false);

    assertThat(unused(inEnglish)).anyMatch(text -> text.contains("is not one of the 14 allergens"));
    assertThat(unused(inFrench)).anyMatch(text -> text.contains("ne fait pas partie des 14"));
    assertThat(inFrench.dishes()).isEqualTo(inEnglish.dishes());
  }

  @Test
  void a_column_of_prices_is_no_column_of_languages() {
    String file = "Gericht;Kurz;Lang\nSalami;4,50;7,50\nThunfisch;5,00;8,00";

    assertThat(dishes(read("DE", file))).containsExactly("Salami 450", "Thunfisch 500");
  }

  @Test
  void rows_that_cannot_all_be_translations_are_kept() {
    String file = "Name;Price;Language\nΣαλάτα;6,50;el\nTea;2,00;en\nCake;3,00;en";

    assertThat(dishes(read("GR", file))).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({
    "PL,windows-1250,Gołąbki",
    "TR,windows-1254,Şiş kebap",
    "GR,windows-1253,Σουβλάκι",
    "GR,windows-1252,Crème brûlée",
    "UA,windows-1251,Борщ зі сметаною",
    "EG,windows-1256,كشري",
    "TW,Big5,酸辣湯",
    "CN,GBK,酸辣汤",
    "KR,EUC-KR,김치찌개"
  })
  void a_file_is_read_as_the_countrys_spreadsheets_save_it(
      String country, String charset, String dish) {
    assertThat(read(country, charset, "Dish;Price\n" + dish + ";400,00").dishes())
        .extracting(ImportedDish::name)
        .containsExactly(dish);
  }

  @Test
  void every_allergen_and_diet_is_read_by_the_name_that_the_pages_show() {
    for (String tag : Language.TAGS) {
      Map<String, String> texts = Language.find(tag).orElseThrow().texts();
      for (Region region : List.of(region("FR"), region("JP"))) {
        for (String allergen : region.conventions().allergens()) {
          assertThat(Allergens.read(texts.get(allergen), region))
              .as(texts.get(allergen))
              .containsExactly(allergen);
        }
      }
      for (String diet : List.of("halal", "kosher", "vegan", "vegetarian")) {
        assertThat(Diets.read(texts.get(diet), Map.of()).diets())
            .as(texts.get(diet))
            .containsExactly(diet);
      }
    }
  }

  @Test
  void french_sizes_are_sizes() {
    String file = "Plat;Junior;Senior;Méga;Allergènes\nReine;8,00;11,00;15,00;gluten, sésame";

    ImportedDish pizza = read("FR", file).dishes().get(0);

    assertThat(TestImports.options(pizza))
        .containsExactly("VARIANTS Taille: Junior 0, Senior 300, Méga 700");
    assertThat(pizza.allergens()).containsExactly("gluten", "sesame");
  }

  private static MenuImportResult read(String country, String file) {
    return read(country, "UTF-8", file);
  }

  private static MenuImportResult read(String country, String charset, String file) {
    return MenuFileReader.read(
        file.getBytes(Charset.forName(charset)), region(country), PriceUnit.UNKNOWN);
  }

  private static Region region(String country) {
    return Region.of(country, Region.timeZonesOf(country).get(0));
  }
}
