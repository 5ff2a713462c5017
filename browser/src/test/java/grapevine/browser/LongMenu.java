package grapevine.browser;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.Json;
import grapevine.ordering.restaurants.Slug;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Gives the tests' restaurant 130 dishes, each with a photo of its own, and a cover and a logo. */
final class LongMenu {
  static final int DISHES = 130;

  private static final List<String> HEADINGS =
      List.of(
          "Starters",
          "Pizza",
          "Calzone",
          "Pasta",
          "Risotto",
          "Gnocchi",
          "Panini",
          "Salads",
          "Sides",
          "Bakes");
  private static final List<String> KINDS =
      List.of(
          "Margherita",
          "Funghi",
          "Diavola",
          "Primavera",
          "Marinara",
          "Ortolana",
          "Napoli",
          "Capricciosa",
          "Boscaiola",
          "Tonno",
          "Calabrese",
          "Rustica",
          "Siciliana");
  private static final List<String> FACTS =
      List.of(
          ",\"diet\":[\"vegetarian\"],\"allergens\":[\"gluten\",\"milk\"]",
          ",\"diet\":[\"vegan\"],\"allergens\":[]",
          ",\"allergens\":[\"gluten\"]",
          "");
  private static final String SIZES =
      """
      ,"options":[{"name":"Size","min":1,"max":1,"choices":[{"name":"Small"},{"name":"Large","pricePence":300}]},
      {"name":"Extras","min":0,"max":2,"choices":[{"name":"Olives","pricePence":80,"diet":["vegan"],"allergens":[]},
      {"name":"Anchovies","pricePence":120,"allergens":["fish"]}]}]""";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private LongMenu() {}

  /** Returns the address of the shop's page. */
  static String serve(RunningCluster cluster) throws IOException, InterruptedException {
    String home = cluster.frontEnd(1);
    Workers.owner(home, "Ann");
    String[] ann = Workers.session(home, "Ann");
    String api = home + "/v1/restaurants/" + Customer.RESTAURANT;
    String dishes =
        IntStream.range(0, DISHES).mapToObj(LongMenu::dish).collect(Collectors.joining(","));
    Customer.post(api + "/menu/import?replace=true", "{\"dishes\":[" + dishes + "]}", ann);
    cluster.awaitConvergence();
    for (int i = 0; i < DISHES; i++) {
      String picture = upload(api, photo(i, 256, 256), ann);
      Customer.send(
          "PUT",
          api + "/menu/items/" + Slug.of(name(i)) + "/photo",
          "{\"picture\":\"" + picture + "\"}",
          ann);
    }
    String shop =
        "{\"address\":\"stack-yard-durham\",\"colour\":\"#1f6f4a\",\"cover\":\"%s\",\"logo\":\"%s\"}"
            .formatted(
                upload(api, photo(DISHES, 1440, 960), ann),
                upload(api, photo(DISHES + 1, 400, 400), ann));
    Customer.send("PUT", api + "/shop", shop, ann);
    cluster.awaitConvergence();
    return home + "/r/stack-yard-durham";
  }

  private static String dish(int number) {
    return """
    {"section":"%s","name":"%s","pricePence":%d,
    "description":"Made to order with tomatoes, basil and olive oil, from recipe %d of our book"%s%s}"""
        .formatted(
            HEADINGS.get(number / KINDS.size()),
            name(number),
            495 + number % 17 * 50,
            number + 1,
            FACTS.get(number % FACTS.size()),
            number % 3 == 1 ? SIZES : "");
  }

  private static String name(int number) {
    String heading = HEADINGS.get(number / KINDS.size());
    return KINDS.get(number % KINDS.size()) + " " + heading.toLowerCase(Locale.ROOT);
  }

  /** A plate with so many crumbs that it compresses as badly as a photo. */
  private static byte[] photo(int seed, int width, int height) throws IOException {
    Random random = new Random(seed);
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    pen.setColor(Color.getHSBColor(0.07f, 0.5f, 0.3f + random.nextFloat() / 2));
    pen.fillRect(0, 0, width, height);
    pen.setColor(new Color(0xf4efe6));
    pen.fillOval(width / 20, height / 20, width * 9 / 10, height * 9 / 10);
    for (int crumb = 0; crumb < width * height / 90; crumb++) {
      double angle = random.nextDouble() * 2 * Math.PI;
      double far = Math.sqrt(random.nextDouble()) * 0.36;
      int size = 4 + random.nextInt(16);
      float hue = random.nextInt(8) == 0 ? 0.28f : random.nextFloat() * 0.13f;
      pen.setColor(Color.getHSBColor(hue, 0.75f, 0.55f + random.nextFloat() * 0.45f));
      pen.fillOval(
          (int) (width * (0.5 + far * Math.cos(angle)) - size / 2.0),
          (int) (height * (0.5 + far * Math.sin(angle)) - size / 2.0),
          size,
          size);
    }
    pen.dispose();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, "jpeg", bytes);
    return bytes.toByteArray();
  }

  private static String upload(String api, byte[] photo, String[] owner)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(api + "/photos"))
            .headers(owner)
            .header("Content-Type", "image/jpeg")
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .POST(HttpRequest.BodyPublishers.ofByteArray(photo))
            .build();
    HttpResponse<String> answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IllegalStateException("the photo was refused: " + answer.body());
    }
    return Json.mapper().readTree(answer.body()).path("picture").asText();
  }
}
