package grapevine.menus;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.menus.ImportedOption.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An exported menu is imported unchanged, whatever its dishes are called. */
class RoundTripTest {
  private static final int MENUS = 200;

  /** With two, no and three decimals, and with a code for a sign. All list the same allergens. */
  private static final List<Region> REGIONS =
      Stream.of("NL", "KR", "KW", "CH").map(country -> Region.of(country, null)).toList();

  /** Beginnings and parts that some format gives a meaning of its own. */
  private static final List<String> PARTS =
      List.of(
          "=1+1",
          "+ chips",
          "-",
          "@home",
          "\t",
          "\r",
          "\r\n",
          "\n",
          "'",
          "''=",
          "'Nduja",
          "\"",
          "10\" pizza",
          ",",
          ";",
          " ",
          "  ",
          "\u00A0",
          "é",
          "e\u0301",
          "£5",
          "🍕",
          "<b>",
          "&amp;",
          "&",
          "_x000D_",
          "_x",
          "\\n",
          "none",
          "yes",
          "007",
          "1/2",
          "4.50",
          "null",
          "[",
          "{",
          "|",
          "＝1",
          "\u0007",
          "﷽",
          "]]>",
          "Dish",
          "#",
          "sep=;");

  private static final List<String> DIETS = List.of("vegetarian", "vegan", "halal", "kosher");
  private static final List<String> ALLERGENS = List.of("milk", "eggs", "gluten", "nuts", "celery");

  @Test
  void a_csv_file_gives_the_same_dishes() {
    for (CsvDialect dialect : CsvDialect.values()) {
      comesBack((dishes, region) -> MenuExport.csv(dishes, region, dialect));
    }
  }

  @Test
  void a_json_file_gives_the_same_dishes() {
    comesBack(MenuExport::json);
  }

  @Test
  @Tag("slow")
  void a_spreadsheet_gives_the_same_dishes() {
    comesBack(MenuExport::xlsx);
  }

  @Test
  void a_csv_file_has_a_byte_order_mark_and_no_cell_that_a_spreadsheet_runs() {
    String csv =
        new String(
            MenuExport.csv(
                List.of(dish("=HYPERLINK(1)", "@x")), Region.byDefault(), CsvDialect.DECIMAL_POINT),
            StandardCharsets.UTF_8);

    assertThat(csv).startsWith("\uFEFFDish id,").contains(",'=HYPERLINK(1),'@x,4.50,");
  }

  @Test
  void a_shared_option_is_edited_once_and_a_new_dish_can_name_it() {
    MenuImportResult menu =
        TestImports.read(
            """
            Dish id,Dish,Price (£),Option id,Option,Choice,Adds (£),Option kind,Adds by variant
            a,Korma,8.00,group_heat,Heat,Mild,0,shared,
            ,,,,,Hot,0.20,,"Half: 0,10; Full = £0.20"
            b,Madras,8.00,group_heat,Heat,,,shared,
            ,Bhuna,8.00,,Heat,,,Shared,
            d,Saag,8.00,group_heat,Heat,Fiery,0,shared,
            """);

    assertThat(menu.dishes())
        .extracting(ImportedDish::options)
        .containsOnly(menu.dishes().get(0).options());
    assertThat(TestImports.options(menu.dishes().get(3)))
        .containsExactly("SHARED Heat: Mild 0, Hot 20 {Half=10, Full=20}");
    assertThat(TestImports.unused(menu))
        .containsExactly("OPTION Heat of Saag, which differs from its first listing");
  }

  private static ImportedDish dish(String name, String description) {
    return new ImportedDish(null, null, name, description, 450, true, List.of(), null, List.of());
  }

  private static void comesBack(BiFunction<List<ImportedDish>, Region, byte[]> export) {
    for (int seed = 0; seed < MENUS; seed++) {
      List<ImportedDish> dishes = new Menus(seed).dishes();

      for (Region region : List.of(Region.byDefault(), REGIONS.get(seed % REGIONS.size()))) {
        MenuImportResult menu =
            MenuFileReader.read(export.apply(dishes, region), region, PriceUnit.UNKNOWN);

        assertThat(menu.with(null))
            .as("seed %d in %s", seed, region)
            .isEqualTo(new MenuImportResult(dishes, List.of()));
      }
    }
  }

  /** Makes a menu from a seed. */
  private static final class Menus {
    private final Random random;
    private final List<ImportedOption> groups = new ArrayList<>();
    private boolean hasTerms;
    private boolean hasKitchenWords;

    Menus(int seed) {
      random = new Random(seed);
    }

    List<ImportedDish> dishes() {
      // Half of the menus have only what the first releases could export.
      hasTerms = random.nextBoolean();
      hasKitchenWords = hasTerms && random.nextBoolean();
      for (int n = 0; n < 3; n++) {
        List<ImportedChoice> choices = new ArrayList<>(several(3, this::choice));
        choices.add(choice());
        groups.add(new ImportedOption("group_" + n, text(), n, 2, choices, Kind.SHARED));
      }
      return several(8, this::dish);
    }

    private ImportedTerms terms() {
      return new ImportedTerms(
          maybe(this::text),
          maybe(this::service),
          maybe(() -> random.nextInt(100_000)),
          random.nextBoolean(),
          maybe(this::text),
          maybe(this::service));
    }

    private List<String> service() {
      return List.of(random.nextBoolean() ? ImportedTerms.DELIVERY : ImportedTerms.COLLECTION);
    }

    private <T> T maybeNew(Supplier<T> value) {
      return hasTerms ? maybe(value) : null;
    }

    private String maybeForKitchen(Supplier<String> value) {
      return hasKitchenWords ? maybe(value) : null;
    }

    private ImportedDish dish() {
      return new ImportedDish(
          maybe(this::text),
          maybe(this::text),
          text(),
          maybe(this::text),
          random.nextInt(100_000),
          random.nextBoolean(),
          some(DIETS),
          maybe(() -> some(ALLERGENS)),
          several(3, this::option),
          hasTerms ? terms() : null,
          maybeForKitchen(
              () -> List.of("18", "007", "18a", "S1", "2.1", "12345678").get(random.nextInt(6))),
          maybeForKitchen(this::text),
          null);
    }

    private ImportedOption option() {
      if (hasTerms && random.nextBoolean()) {
        return groups.get(random.nextInt(groups.size()));
      }
      return new ImportedOption(
          maybe(this::text),
          text(),
          random.nextInt(3),
          random.nextInt(9),
          several(4, this::choice),
          maybeNew(() -> Kind.VARIANTS));
    }

    private ImportedChoice choice() {
      return new ImportedChoice(
              text(),
              random.nextInt(1_000),
              maybe(random::nextBoolean),
              maybe(() -> some(DIETS)),
              maybe(() -> some(ALLERGENS)),
              maybeNew(() -> random.nextInt(100_000)),
              maybeNew(
                  () -> Map.of(text().strip() + "!", random.nextInt(1_000), text().strip(), 0)),
              maybeNew(() -> new ImportedChoice.Part(text(), maybe(this::text))))
          .withKitchenName(maybeForKitchen(this::text));
    }

    /** Never blank: that is no name. */
    private String text() {
      StringBuilder text = new StringBuilder();
      while (text.toString().isBlank()) {
        for (int parts = random.nextInt(4); parts >= 0; parts--) {
          text.append(random.nextInt(3) == 0 ? "Pie" : PARTS.get(random.nextInt(PARTS.size())));
        }
      }
      return text.toString();
    }

    private <T> T maybe(Supplier<T> value) {
      return random.nextBoolean() ? value.get() : null;
    }

    private <T> List<T> several(int most, Supplier<T> value) {
      List<T> values = new ArrayList<>();
      for (int count = random.nextInt(most); count > 0; count--) {
        values.add(value.get());
      }
      return values;
    }

    private List<String> some(List<String> words) {
      return words.stream().filter(word -> random.nextInt(3) == 0).toList();
    }
  }
}
