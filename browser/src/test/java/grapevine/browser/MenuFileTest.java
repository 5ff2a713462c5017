package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An owner imports a menu from a file, checks the preview and saves it. */
class MenuFileTest {
  private static final String MENU =
      """
      Category,Name,Description,Price
      Starters,Leek soup,With bread,4.50
      Starters,Radishes,,
      Mains,Pie & mash,,9.00
      """;

  private static final String WHOLE_NUMBERS =
      "Category,Name,Price\nMains,Pie,900\nMains,Soup,450\n";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void createOwner() {
    Workers.owner(cluster.frontEnd(1), "Olga");
  }

  @BeforeEach
  void logIn() {
    Workers.logIn(browser, home + "/kitchen", "Olga");
    browser.visit(home + "/kitchen#/file/" + Customer.RESTAURANT);
  }

  @Test
  void a_file_replaces_the_menu_after_a_look_at_it() throws IOException {
    choose("menu.csv", MENU);
    browser.awaitText("#understood", "Leek soup");
    browser.awaitText("#understood", "Pie & mash");
    browser.awaitText("#left", "Row 3, Radishes: it has no price");
    Workers.look(browser, "menu from a file");
    browser.picture("owner-file");
    assertThat(dishes()).doesNotContain("Leek soup");
    browser.click("#missing-leave");
    save("2 added");
    assertThat(dishes()).contains("Leek soup").doesNotContain("Classic beef burger");

    choose("pence.csv", WHOLE_NUMBERS);
    browser.click("#in-pence");
    browser.awaitText("#understood", "£4.50");
    choose("notes.txt", "Buy milk");
    browser.awaitText("#found", "This does not look like a menu");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_owner_corrects_a_guess_and_what_is_saved_is_what_was_shown() throws IOException {
    choose(
        "guess.csv",
        "Autumn\nCourse,Offering,Eat in price,Takeaway price,Diet\nSmoked,Kipper,7.15,6.15,GF\n");
    browser.awaitText("#understood", "£7.15");
    browser.awaitText("#how-read", "Price (guessed)");
    browser.awaitText("#unused", "Columns: Takeaway price");
    browser.awaitText("#unused", "Row 1, Autumn");
    Workers.look(browser, "guessed columns");

    browser.click("#column-price option[value='4']");
    browser.awaitText("#understood", "£6.15");
    browser.awaitText("#unused", "Columns: Eat in price");
    save("1 added");
    assertThat(dishes()).contains("Kipper", "\"pricePence\":615");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_preview_shows_numbers_and_kitchen_names_and_does_not_fold_dropped_columns()
      throws IOException {
    choose(
        "chinese.csv",
        """
        No.,Dish,Chinese name,Price,Choice of rice,VAT,Spice,Cost,Supplier,Shelf
        18,Chicken curry,咖喱鸡,9.50,Boiled rice / Fried rice +0.50 / Chips,13.5%,2,3.10,Market,A
        19,Beef satay,沙爹牛,9.90,yes,13.5%,1,3.60,Market,B
        """);

    browser.awaitText("#understood", "No. 18 Chicken curry New Tax rate: 13.5% Kitchen name: 咖喱鸡");
    browser.awaitText("#import-notes", "“Chinese name” was read as kitchen names");
    browser.awaitText("#unused", "these dishes stay off the menu: Beef satay");
    assertThat(browser.find("#unused").getText()).contains("Spice; Cost; Supplier; Shelf");
    Workers.look(browser, "numbers and kitchen names in a preview");
  }

  @Test
  void the_preview_shows_variants_and_shared_options_and_proposes_hours() throws IOException {
    choose(
        "takeaway.csv",
        """
        Dish,Section,Price (£),Allergens,Option,Option kind,Choice,Adds (£),Choice allergens,Adds by variant,Adults only,Services,Collection price (£)
        Bhuna,Lunch (12-2),7.60,mustard,Main,variants,Okra,0,none,,,,
        ,,,,,,Prawn,3.80,crustaceans,,,,
        ,,,,Extras,shared,Egg,0.50,eggs,Okra=0.50; Prawn=0.70,,,
        Dosa (large),Lunch (12-2),6.50,mustard,Extras,shared,,,,,,,5.90
        Lager,Drinks,4.00,gluten,,,,,,,yes,collection,
        """);
    browser.awaitText("#understood", "from £7.60");
    browser.awaitText("#understood", "Okra £7.60 Contains mustard");
    browser.awaitText("#understood", "Prawn £11.40 Contains crustaceans, mustard");
    browser.awaitText("#understood", "Adults only");
    browser.awaitText("#shared-options", "Prawn + £0.70");
    browser.awaitText("#proposed-hours", "Mon-Sun 12:00-14:00");
    Workers.look(browser, "variants in a file");
    browser.click("#accept-hours-0");
    browser.picture("owner-file-variants");
    save("3 added");
    assertThat(dishes()).contains("Mon-Sun 12:00-14:00", "group_extras");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_preview_follows_the_owners_choices_and_a_withdrawn_dish_can_be_deleted()
      throws IOException {
    choose(
        "old.csv",
        "Category,Dish,Price,Allergens,Available\nTarts,Plum tart,4.00,milk,yes\nTarts,Fig tart,4.00,eggs,no\n");
    save("2 added");

    choose(
        "new.csv",
        "Category,Dish,Price\nSweets,Plum tart,4.50\nTarts,Fig tart,4.00\nSweets,Fudge,2.00\n");
    browser.awaitText("[data-effect=BACK_ON_SALE]", "Fig tart");
    browser.awaitText("[data-effect=MOVED]", "Category: Tarts → Sweets");
    browser.awaitText("[data-effect=CHANGED]", "Price: £4.00 → £4.50");
    browser.awaitText("#understood", "Contains milk Allergens are kept");
    Workers.look(browser, "what an import will do");
    browser.picture("owner-import-plan");
    browser.click("#keep-withdrawn");
    save("1 added, 1 changed");
    assertThat(dishes()).containsOnlyOnce("Plum tart").doesNotContain("Fig tart");

    browser.visit(home + "/kitchen#/menu/" + Customer.RESTAURANT);
    browser.click("[data-more^=fig-tart]");
    Workers.look(browser, "a withdrawn dish");
    browser.picture("owner-withdrawn-dish");
    browser.click("[data-do=delete]", "dialog .main");
    await("the dish is gone").until(() -> !browser.driver().getPageSource().contains("Fig tart"));
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_saved_menu_can_be_read_again() {
    browser
        .driver()
        .executeCdpCommand(
            "Browser.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", folder.toString()));
    for (String format : new String[] {"csv", "xlsx"}) {
      browser.click("#save-" + format);
      Path saved = folder.resolve("menu-" + Customer.RESTAURANT + "." + format);
      await("saved as " + format).until(() -> Files.exists(saved));
      browser.find("#menu-file").sendKeys(saved.toString());
      save("0 taken off the menu");
    }
    browser.awaitText("#found", "0 added, 0 changed");
    assertThat(browser.complaints()).isEmpty();
  }

  private void save(String outcome) {
    browser.click("#save-menu");
    browser.awaitText("#found", outcome);
  }

  private void choose(String name, String content) throws IOException {
    Path file = Files.writeString(folder.resolve(name), content);
    browser.find("#menu-file").sendKeys(file.toString());
  }

  private String dishes() {
    JsonNode menu =
        Customer.send("GET", home + "/v1/restaurants/" + Customer.RESTAURANT + "/menu", "");
    return menu.toString();
  }
}
