package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import okio.Buffer;
import okio.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that import and export menu files. */
class MenuFileCommandsTest extends ClientTestBase {
  private static final ByteString FILE = ByteString.decodeHex("504b0304ff00feefbbbf0a");
  private static final String UNDERSTOOD =
      """
      {"dishes":[{"section":"Puddings","name":"Crème brûlée","description":null,"pricePence":420,\
      "onMenu":true,"diet":[],"allergens":null,"options":[{"name":"Size","min":1,"max":1,"choices":[\
      {"name":"Small","pricePence":0},{"name":"Large","pricePence":50}]}]},{"section":null,\
      "name":"Tea","pricePence":150,"options":[]}],\
      "left":[{"row":6,"name":"Soup of the day","reason":"PRICE_MISSING"},\
      {"row":null,"name":null,"reason":"NAME_MISSING"}],"reading":{}}\
      """;

  private static final String SPELLINGS =
      """
      {"spellings":[{"encoding":"windows-1252","words":["Crème"]},\
      {"encoding":"windows-1250","words":["Crčme"]}]}\
      """;

  private Path menu;

  @BeforeEach
  void write() throws IOException {
    client.becomeGuest();
    menu = Files.write(folder.resolve("menu file.csv"), FILE.toByteArray());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ \"dishes\":[],  \"left\":[]}", "{\"refused\":\"NOT_A_MENU\"}"})
  void a_dry_run_prints_the_answer_as_it_came(String answer) throws Exception {
    client.respond(answer);
    int exitCode = client.runFirst("dish", "import", "r-1", menu.toString(), "--dry-run", "--json");
    assertThat(exitCode).isEqualTo(answer.contains("refused") ? 4 : 0);
    assertThat(client.out).isEqualTo(answer + System.lineSeparator());
    assertThat(client.err).isEmpty();
    RecordedRequest request = client.first.takeRequest();
    assertThat(request.getMethod() + " " + request.getTarget())
        .isEqualTo("POST /v1/restaurants/r-1/menu/import?dryRun=true");
    assertThat(request.getBody()).isEqualTo(FILE);
    assertThat(request.getHeaders().get("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(request.getHeaders().get("Idempotency-Key")).isNull();
  }

  @Test
  void a_person_chooses_the_encoding_of_a_file_that_names_none() throws Exception {
    client.typed = new TypedAnswers("7", "2");
    client.respond(SPELLINGS, "{\"added\":1,\"reading\":{}}");
    assertThat(client.runFirst("dish", "import", "r-1", doubtfulFile())).isZero();
    assertThat(client.err).contains("1. Crème", "2. Crčme");
    assertThat(client.first.takeRequest().getTarget()).endsWith("?dryRun=true");
    assertThat(client.first.takeRequest().getTarget()).endsWith("?encoding=windows-1250");
  }

  @Test
  void a_script_saves_no_guessed_encoding_and_names_one_instead() throws Exception {
    client.respond(SPELLINGS, "{\"added\":1,\"reading\":{}}");
    assertThat(client.runFirst("dish", "import", "r-1", doubtfulFile())).isEqualTo(2);
    assertThat(client.errText).contains("Crème (--encoding windows-1252)", "nothing was imported");
    assertThat(client.first.takeRequest().getTarget()).endsWith("?dryRun=true");

    assertThat(client.runFirst("dish", "import", "r-1", doubtfulFile(), "--encoding=windows-1252"))
        .isZero();
    assertThat(client.first.takeRequest().getTarget()).endsWith("?encoding=windows-1252");
  }

  private String doubtfulFile() throws IOException {
    return Files.writeString(menu, "Crème,4.20", StandardCharsets.ISO_8859_1).toString();
  }

  @Test
  void people_see_the_dishes_and_what_was_left_out() {
    client.respond(UNDERSTOOD);
    assertThat(client.runFirst("dish", "import", "r-1", menu.toString(), "--dry-run")).isZero();
    assertThat(client.out)
        .containsPattern("Puddings +Crème brûlée +£4.20 +Small, Large \\+£0.50")
        .contains("Row 6, Soup of the day: the price is missing", "no name: the name is missing")
        .contains("Dishes: 2. Nothing was changed.");
    client.width = 40;
    client.respond(UNDERSTOOD);
    client.runFirst("dish", "import", "r-1", menu.toString(), "--dry-run");
    assertThat(client.out.lines()).allMatch(line -> line.length() <= 40, client.out);
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 80})
  void a_dry_run_shows_every_allergen_at_any_width(int width) {
    String stated =
        UNDERSTOOD
            .replace(
                "\"allergens\":null",
                "\"allergens\":[\"celery\",\"eggs\",\"gluten\",\"milk\",\"sulphites\"]")
            .replace("\"pricePence\":50", "\"pricePence\":50,\"allergens\":[\"nuts\"]");
    client.width = width;
    client.respond(stated);
    assertThat(client.runFirst("dish", "import", "r-1", menu.toString(), "--dry-run")).isZero();
    assertThat(client.out.replaceAll("\\s+", " "))
        .containsSubsequence(
            "£4.20",
            "contains celery, eggs, gluten, milk, sulphites",
            "Large: contains nuts",
            "Tea");
    assertThat(client.out.lines()).allMatch(line -> line.length() <= width);
  }

  @Test
  void a_preview_and_an_import_say_what_happens_to_each_dish() throws Exception {
    String answer =
        """
        {"reading":{},"left":[],"dishes":[{"name":"Pie","pricePence":690,"options":[]}],
         "plan":{"id":"p","dishes":[
          {"name":"Pie","category":"Mains","effects":["CHANGED","MOVED","BACK_ON_SALE"],"keptAllergens":["milk"],
           "differences":[{"field":"category","before":"Pies","after":"Mains"},{"field":"pricePence","before":650,"after":690},
            {"field":"description","after":"Hot\\u001b[2J"}]},
          {"name":"Tea","category":"Drinks","effects":["WITHDRAWN"]}]}}
        """;
    client.respond(answer);
    client.runFirst(
        "dish", "import", "r-1", menu.toString(), "--dry-run", "--no-moves", "--keep-withdrawn");

    assertThat(client.out)
        .containsSubsequence(
            "allergens kept: milk",
            "Changed: 1",
            "price: £6.50 -> £6.90",
            "Moved to another category: 1",
            "category: Pies -> Mains",
            "Taken off the menu: 1",
            "Tea (Drinks)",
            "Back on sale: 1",
            "Pie (Mains)")
        .doesNotContain("\u001b[2J");
    assertThat(client.first.takeRequest().getTarget()).endsWith("keepWithdrawn=true&noMoves=true");
    client.respond(answer);
    client.runFirst("dish", "import", "r-1", menu.toString());
    assertThat(client.out).containsSubsequence("Back on sale: 1", "Pie (Mains)");
  }

  @Test
  void a_variant_is_shown_with_the_allergens_of_its_dish() {
    client.respond(
        """
        {"reading":{},"dishes":[{"name":"Korma","pricePence":895,"allergens":["milk","nuts"],"options":[
          {"name":"Meat","kind":"VARIANTS","choices":[{"name":"Chicken","pricePence":0,"allergens":[]}]}]}],"left":[]}
        """);

    client.runFirst("dish", "import", "r-1", menu.toString(), "--dry-run");

    assertThat(client.out).contains("Chicken: contains milk, nuts").doesNotContain("no allergens");
  }

  @Test
  void people_see_variants_limits_and_proposed_hours_and_can_accept_them() throws Exception {
    client.respond(
        """
        {"reading":{},"dishes":[{"section":"Lunch (12-2)","name":"Bhuna","pricePence":760,"allergens":[],
          "terms":{"services":["COLLECTION"],"adultsOnly":true},"options":[
          {"name":"Size","kind":"VARIANTS","choices":[{"name":"Prawn","pricePence":380,"allergens":["crustaceans"]}]},
          {"name":"Extras","kind":"SHARED","free":2,"choices":[{"name":"Egg","max":1,"pricePence":50,"pricesByVariant":{"Prawn":70}}]}]}],
         "left":[],"proposedHours":[{"section":"Tea (3-5pm)","hours":"Mon-Sun 15:00-17:00"}]}
        """);

    client.runFirst(
        "dish", "import", "r-1", menu.toString(), "--dry-run", "--accept-hours", "Lunch");

    assertThat(client.out)
        .contains("Prawn £11.40", "Prawn: contains crustaceans", "collection only", "adults only")
        .contains("Extras: 2 free", "Egg: at most 1")
        .contains("shared option: Extras", "Egg: Prawn +£0.70", "Tea (3-5pm): Mon-Sun 15:00-17:00")
        .doesNotContain("no allergens");
    assertThat(client.first.takeRequest().getTarget()).contains("acceptHours=Lunch");
  }

  @Test
  void people_see_the_guesses_and_what_was_not_used_and_can_correct_them() throws Exception {
    String answer =
        """
      {"dishes":[],"left":[{"row":3,"name":"Chop","reason":"PRICE_UNCLEAR","currency":"EUR"}],
       "reading":{"form":null,"sheet":"Food","sheets":["Notes","Food"],"moreUnused":0,"columns":[
        {"number":1,"letter":"A","name":"Offering","example":"Chop","use":"name","guessed":true}],
        "unused":[{"kind":"SHEET","name":"Notes","row":null},{"kind":"OPTION","name":"Milks","row":null},
         {"kind":"ROW","name":"Spring","row":1}]}}
      """;
    client.respond(answer);

    client.runFirst(
        "dish",
        "import",
        "r-1",
        menu.toString(),
        "--dry-run",
        "--sheet",
        "Food",
        "--column",
        "price=Eat in",
        "--column",
        "diet=none");

    assertThat(client.first.takeRequest().getTarget())
        .endsWith("?column=price%3DEat%20in&column=diet%3Dnone&dryRun=true&sheet=Food");
    assertThat(client.out)
        .containsPattern("A Offering +name \\(a guess\\) +Chop")
        .contains(
            "Read the sheet Food.",
            "Sheets: Notes",
            "Modifier sets and choices: Milks",
            "Row 1, Spring",
            "the price is in EUR, not in pounds");
  }

  @Test
  void an_import_changes_the_menu_and_can_be_repeated() throws Exception {
    client.respond(
        "{\"restaurantId\":\"r-1\",\"reading\":{},\"added\":7,\"changed\":2,\"removed\":1,\"unchanged\":0,"
            + "\"left\":[{\"row\":9,\"name\":\"Roast\",\"reason\":\"PRICE_UNCLEAR\"}]}");
    String[] command = {
      "dish", "import", "r-1", menu.toString(), "--prices", "pence", "--replace", "--key", "k-1"
    };
    assertThat(client.runFirst(command)).isZero();
    RecordedRequest request = client.first.takeRequest();
    assertThat(request.getTarget())
        .isEqualTo("/v1/restaurants/r-1/menu/import?prices=pence&replace=true");
    assertThat(request.getHeaders().get("Idempotency-Key")).isEqualTo("k-1");
    assertThat(client.out).contains("added: 7", "Row 9, Roast: the price is unclear");
  }

  @Test
  void a_refused_file_ends_with_4_and_says_what_to_do() {
    client.respond("{\"refused\":\"PRICES_AMBIGUOUS\"}");
    assertThat(client.runFirst("dish", "import", "r-1", menu.toString(), "--dry-run")).isEqualTo(4);
    assertThat(client.out).contains("--prices pounds");
    client.first.enqueue(problem(422, "MENU_FILE_REFUSED"));
    assertThat(client.runFirst("dish", "import", "r-1", menu.toString())).isEqualTo(4);
    assertThat(client.err).contains("Some detail.");
  }

  @Test
  void a_refusal_names_the_options_of_the_terminal_and_not_those_of_the_api() {
    String document =
        "{\"code\":\"MENU_FILE_REFUSED\",\"detail\":\"Send it with prices=pounds.\","
            + "\"reason\":\"PRICES_AMBIGUOUS\"}";
    client.first.enqueue(json(422, document).build());
    assertThat(client.runFirst("dish", "import", "r-1", menu.toString())).isEqualTo(4);
    assertThat(client.err).contains("--prices pounds").doesNotContain("prices=");
    client.first.enqueue(json(422, document).build());
    client.runFirst("dish", "import", "r-1", menu.toString(), "--json");
    assertThat(client.out.strip()).isEqualTo(document);
  }

  @ParameterizedTest
  @CsvSource({"menu.xlsx, xlsx", "menu.JSON, json", "menu, csv"})
  void an_export_is_written_byte_for_byte(String name, String format) throws Exception {
    client.first.enqueue(file());
    Path file = folder.resolve(name);
    assertThat(client.runFirst("dish", "export", "r-1", file.toString())).isZero();
    assertThat(client.first.takeRequest().getTarget())
        .isEqualTo("/v1/restaurants/r-1/menu/export?format=" + format);
    assertThat(Files.readAllBytes(file)).isEqualTo(FILE.toByteArray());
    assertThat(client.runFirst("dish", "export", "r-1", file.toString())).isEqualTo(2);
    assertThat(client.err).contains("--force");
    client.first.enqueue(file());
    assertThat(client.runFirst("dish", "export", "r-1", file.toString(), "--force")).isZero();
  }

  @Test
  void without_a_file_the_export_goes_to_standard_output() throws Exception {
    String csv = "Name,Price\r\nTea,£1.50\r\n";
    client.first.enqueue(new MockResponse.Builder().body(csv).build());
    assertThat(client.runFirst("dish", "export", "r-1")).isZero();
    assertThat(client.out).isEqualTo(csv);
    client.respond("[ ]");
    assertThat(client.runFirst("dish", "export", "r-1", "--json")).isZero();
    assertThat(client.out).isEqualTo("[ ]" + System.lineSeparator());
    client.first.takeRequest();
    assertThat(client.first.takeRequest().getTarget()).endsWith("format=json");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dish import r-1",
        "dish import r-1 no-such-file",
        "dish import r-1 /",
        "dish import r-1 pom.xml --prices euros",
        "dish import r-1 pom.xml --column colour=B",
        "dish export r-1 --format pdf",
        "dish export r-1 --format csv --json"
      })
  void wrong_arguments_are_reported_before_anything_is_sent(String command) {
    assertThat(client.runFirst(command.split(" ", -1))).isEqualTo(2);
    assertThat(client.err).contains("--help");
    assertThat(client.first.getRequestCount()).isZero();
  }

  private static MockResponse file() {
    return new MockResponse.Builder().body(new Buffer().write(FILE)).build();
  }
}
