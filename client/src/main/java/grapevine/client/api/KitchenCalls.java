package grapevine.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.Call;
import grapevine.api.internal.FrontEnds;
import java.nio.file.Path;
import java.util.List;
import okhttp3.HttpUrl;

/** The calls with which owners run a restaurant. {@code key} is the idempotency key. */
public final class KitchenCalls {
  private final FrontEnds frontEnds;

  KitchenCalls(FrontEnds frontEnds) {
    this.frontEnds = frontEnds;
  }

  public Answer dishes(String restaurantId) {
    return frontEnds.send(Call.get(items(restaurantId)));
  }

  public Answer addDish(String restaurantId, ObjectNode dish, String key) {
    return frontEnds.send(Call.write(items(restaurantId), dish, key));
  }

  /**
   * @param dish the fields to change
   */
  public Answer editDish(String restaurantId, String itemId, ObjectNode dish, String key) {
    return frontEnds.send(Call.put(item(restaurantId, itemId), dish, key));
  }

  public Answer switchDish(String restaurantId, String itemId, boolean inStock, String key) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("inStock", inStock);
    return frontEnds.send(Call.put(item(restaurantId, itemId) + "/availability", body, key));
  }

  /**
   * @param until when the dish can be had again, in the API's words
   */
  public Answer switchDishOff(String restaurantId, String itemId, String until, String key) {
    ObjectNode body =
        JsonNodeFactory.instance.objectNode().put("inStock", false).put("until", until);
    return frontEnds.send(Call.put(item(restaurantId, itemId) + "/availability", body, key));
  }

  /**
   * Reads a file as a menu, and adds and changes dishes accordingly.
   *
   * @param prices pounds or pence; null if the file says it itself
   * @param isWhole whether to take dishes off the menu that are not in the file
   * @param key null to change nothing and only return what the file says
   */
  public Answer importMenu(
      String restaurantId, Path file, String prices, boolean isWhole, String key) {
    return importMenu(restaurantId, file, prices, isWhole, key, null, List.of());
  }

  /**
   * The same, with the owner's corrections.
   *
   * @param sheet null for the first with a menu
   * @param columns each like "name=B"
   */
  public Answer importMenu(
      String restaurantId,
      Path file,
      String prices,
      boolean isWhole,
      String key,
      String sheet,
      List<String> columns) {
    HttpUrl.Builder url = menu(restaurantId).addPathSegment("import");
    columns.forEach(column -> url.addQueryParameter("column", column));
    String relative =
        Call.relative(
            url,
            "dryRun",
            key == null ? "true" : null,
            "prices",
            prices,
            "replace",
            isWhole ? "true" : null,
            "sheet",
            sheet);
    return frontEnds.send(Call.upload(relative, file, key));
  }

  /**
   * @param format csv, json or xlsx
   */
  public Answer exportMenu(String restaurantId, String format) {
    HttpUrl.Builder url = menu(restaurantId).addPathSegment("export");
    return frontEnds.send(Call.download(Call.relative(url, "format", format)));
  }

  private static HttpUrl.Builder menu(String restaurantId) {
    return url(restaurantId, "menu");
  }

  private static HttpUrl.Builder url(String restaurantId, String part) {
    return new HttpUrl.Builder()
        .scheme("http")
        .host("x")
        .addPathSegments("v1/restaurants")
        .addPathSegment(restaurantId)
        .addPathSegments(part);
  }

  /** Orders with this number, name, phone or dish, the newest first. */
  public Answer findOrders(String restaurantId, String text, String cursor) {
    HttpUrl.Builder url = url(restaurantId, "orders/search");
    return frontEnds.send(Call.get(Call.relative(url, "q", text, "cursor", cursor)));
  }

  /**
   * @param from the first day, as a date; null for today
   * @param to the last day; null for the first
   */
  public Answer takings(String restaurantId, String from, String to) {
    HttpUrl.Builder url = url(restaurantId, "takings");
    return frontEnds.send(Call.get(Call.relative(url, "from", from, "to", to)));
  }

  /** The orders of these days as a CSV file. */
  public Answer exportOrders(String restaurantId, String from, String to) {
    HttpUrl.Builder url = url(restaurantId, "orders/export");
    return frontEnds.send(Call.download(Call.relative(url, "from", from, "to", to)));
  }

  public Answer open(ObjectNode profile, String key) {
    return frontEnds.send(Call.write("/v1/restaurants", profile, key));
  }

  /**
   * @param part profile, listed, hours, pause or terms
   */
  public Answer get(String restaurantId, String part) {
    return frontEnds.send(Call.get(of(restaurantId) + "/" + part));
  }

  public Answer set(String restaurantId, String part, JsonNode body, String key) {
    return frontEnds.send(Call.put(of(restaurantId) + "/" + part, body, key));
  }

  /**
   * @param perQuarter null for no limit
   */
  public Answer limitSlots(String restaurantId, Integer perQuarter, String key) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("perQuarter", perQuarter);
    return set(restaurantId, "slots", body, key);
  }

  private static String item(String restaurantId, String itemId) {
    return items(restaurantId) + "/" + Call.segment(itemId);
  }

  private static String items(String restaurantId) {
    return of(restaurantId) + "/menu/items";
  }

  private static String of(String restaurantId) {
    return "/v1/restaurants/" + Call.segment(restaurantId);
  }
}
