package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * An owner uploads photos of dishes on a phone. Chromium encodes the image files, so the server is
 * tested with images that Java did not write.
 */
class PhotoPageTest {
  private static final String PAINT =
      """
      const [type, quality, width, colour, isCutOut] = arguments;
      const canvas = Object.assign(document.createElement('canvas'), {width, height: width * 3 / 4});
      const pen = canvas.getContext('2d');
      pen.fillStyle = '#0000ff';
      isCutOut || pen.fillRect(0, 0, width, width);
      pen.fillStyle = colour;
      pen.arc(width / 2, width * 3 / 8, width / 4, 0, 7);
      pen.fill();
      return canvas.toDataURL(type, quality).split(',')[1];
      """;

  /**
   * The colours in the middle and in a corner of a picture, with one digit for each of red, green
   * and blue.
   */
  private static final String COLOURS =
      """
      const pen = document.createElement('canvas').getContext('2d', {willReadFrequently: true});
      pen.drawImage(document.querySelector(arguments[0]), 0, 0, 100, 100);
      return [50, 92].map(at => [...pen.getImageData(at, at, 1, 1).data].slice(0, 3).map(value => value >> 6).join('')).join(' ');
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  private final String home = cluster.frontEnd(1);
  private final String restaurant = home + "/v1/restaurants/" + Customer.RESTAURANT;
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @BeforeAll
  static void createOwner() {
    Workers.owner(cluster.frontEnd(1), "Olga");
  }

  @BeforeEach
  void logIn() {
    Workers.logIn(browser, home + "/kitchen", "Olga");
  }

  @Test
  void several_photos_find_their_dishes_by_name_or_by_a_tap_and_survive_an_import()
      throws IOException {
    importMenu(
        "Mains,Pie & mash,9.00\nPuddings,Cr\u00e8me br\u00fbl\u00e9e,5.00\nStarters,Soup,4.00\nMains,Soup,7.00\nMains,Set menu,20.00\n");
    view("menu");
    browser.click("#add-photos");
    choose(
        "#photo-files",
        painted("pie-and-mash.JPG", "image/jpeg", 0.9, 1600, "#ff0000", false),
        painted("Creme_Brulee (1).webp", "image/webp", 0.8, 3000, "#ffff00", false),
        painted("soup.png", "image/png", 1, 1600, "#00ff00", true),
        painted("Set menu 2.webp", "image/webp", 0.9, 2000, "#ff00ff", false),
        painted("pie and mash copy.png", "image/png", 1, 400, "#000000", true),
        Files.writeString(folder.resolve("IMG_1.jpg"), "\0\0\0\u0018ftypheic"));
    for (String name : List.of("pie-and", "Creme", "soup", "Set menu", "pie and")) {
      browser.find(row(name) + " [data-do=choose]");
    }
    browser.awaitText(
        "#photo-summary", "2 photos are on the menu. 3 photos need a dish. 1 file has failed.");
    browser.awaitText(row("IMG_1"), "This is a HEIC photo");
    assertThat(colours(row("pie-and"))).isEqualTo("300 003");
    assertThat(colours(row("Creme"))).isEqualTo("330 003");
    assertThat(colours(row("soup"))).isEqualTo("030 333");
    assertThat(colours(row("Set menu"))).isEqualTo("303 003");
    assertThat(browser.complaints()).singleElement().asString().contains("422");
    Workers.look(browser, "several photos");
    browser.picture("photos");

    view("menu");
    browser.awaitText("#main", "4 photos are not on the menu yet");
    browser.click("#add-photos");
    browser.click(row("soup") + " [data-do=choose]");
    browser.type("#dish-search", "starters");
    Workers.look(browser, "the choice of a dish");
    browser.picture("photos-dish");
    browser.click("[data-choice]");
    browser.find(row("soup") + "[data-state=given]");
    browser.click(row("soup") + " [data-do=choose]");
    browser.type("#dish-search", "set");
    browser.click("[data-choice]");
    browser.awaitText(row("soup"), "Set menu");
    browser.click(row("pie and") + " [data-do=suggested]");
    browser.find(row("pie and") + "[data-state=given]");
    browser.find(row("pie-and") + "[data-state=loose]");
    for (String name : List.of("pie-and", "Set menu", "IMG_1")) {
      browser.click(row(name) + " [data-do=drop]");
    }
    assertThat(browser.text("#photo-summary")).isEqualTo("3 photos are on the menu.");
    Map<String, String> before = photos();
    assertThat(before).containsOnlyKeys("Pie & mash", "Cr\u00e8me br\u00fbl\u00e9e", "Set menu");

    importMenu(
        "Mains,Set menu,21.00\nMains,Stew,8.00\nMains,Pie & mash,9.50\nPuddings,Cr\u00e8me br\u00fbl\u00e9e,5.00\n");
    assertThat(photos()).isEqualTo(before);
  }

  @Test
  void a_file_that_has_failed_is_tried_again() throws IOException {
    importMenu("Mains,Kipper,6.00\n");
    view("photos");
    browser.find("#photo-files");
    browser.run(
        """
        const real = window.fetch;
        window.fetch = (url, options) => !url.endsWith('/photos') ? real(url, options)
          : (window.fetch = real, Promise.resolve(new Response('{"detail":"No room."}', {status: 507})));
        """);
    choose("#photo-files", painted("kipper.jpg", "image/jpeg", 0.9, 400, "#ff0000", false));
    browser.awaitText(row("kipper"), "No room.");
    browser.click("[data-do=again]");
    browser.awaitText("#photo-summary", "1 photo is on the menu.");
    assertThat(photos()).containsOnlyKeys("Kipper");
  }

  @Test
  void a_new_dish_gets_a_photo_which_is_replaced_and_removed() throws IOException {
    importMenu("Mains,Haggis,6.00\n");
    view("dish");
    browser.type("#dish-name", "Leek pie");
    browser.type("#dish-price", "6.50");
    choose(".photo-field input", painted("a.jpg", "image/jpeg", 0.9, 400, "#ff0000", false));
    browser.click("#save-dish");
    assertThat(colours(".dishes")).isEqualTo("300 003");
    String first = photos().get("Leek pie");

    openLeekPie();
    choose(".photo-field input", painted("b.jpg", "image/jpeg", 0.9, 400, "#00ff00", false));
    browser.awaitText(".photo-field", "b.jpg uploaded");
    Workers.look(browser, "a dish with a photo");
    browser.click("#save-dish");
    browser.find(".dishes");
    assertThat(photos().get("Leek pie")).isNotNull().isNotEqualTo(first);

    openLeekPie();
    browser.click(".photo-field button");
    browser.click("#save-dish");
    browser.find(".dishes");
    assertThat(photos()).isEmpty();
    assertThat(browser.complaints()).isEmpty();
  }

  private void openLeekPie() {
    browser.find(".dishes");
    browser.run(
        "[...document.querySelectorAll('.dishes a')].find(link => link.textContent === 'Leek pie').click()");
  }

  private void view(String name) {
    browser.visit(home + "/kitchen#/" + name + "/" + Customer.RESTAURANT);
  }

  private static String row(String startOfName) {
    return "[data-file^='" + startOfName + "']";
  }

  private Path painted(
      String name, String type, double quality, int width, String colour, boolean isCutOut)
      throws IOException {
    String base64 = (String) browser.run(PAINT, type, quality, width, colour, isCutOut);
    return Files.write(folder.resolve(name), Base64.getDecoder().decode(base64));
  }

  private void choose(String input, Path... files) {
    browser.find(input).sendKeys(String.join("\n", Stream.of(files).map(Path::toString).toList()));
  }

  private String colours(String within) {
    String image = within + " img[src^='/photos/']";
    browser.await(image);
    browser.run("document.querySelector(arguments[0]).loading = 'eager'", image);
    browser.awaitTrue(
        "(image => image.complete && image.naturalWidth > 0)(document.querySelector(\""
            + image
            + "\"))");
    return (String) browser.run(COLOURS, image);
  }

  private void importMenu(String rows) throws IOException {
    Path file = Files.writeString(folder.resolve("menu.csv"), "Category,Name,Price\n" + rows);
    view("file");
    choose("#menu-file", file);
    browser.click("#missing-leave");
    browser.click("#save-menu");
    browser.awaitText("#found", "taken off the menu");
  }

  /** The photos of the dishes that customers see, by the dishes' names. */
  private Map<String, String> photos() {
    JsonNode pictures = Customer.send("GET", restaurant + "/shop", "").path("pictures");
    Map<String, String> photos = new TreeMap<>();
    for (JsonNode heading : Customer.send("GET", restaurant + "/menu", "").path("categories")) {
      for (JsonNode dish : heading.path("items")) {
        String picture = pictures.path(dish.path("id").asText()).asText();
        if (picture.startsWith("/photos/")) {
          photos.put(dish.path("name").asText(), picture);
        }
      }
    }
    return photos;
  }
}
