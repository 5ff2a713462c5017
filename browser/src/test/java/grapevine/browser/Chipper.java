package grapevine.browser;

import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The one restaurant of a shop that {@code serve} runs. Its owner, Boss, is also the operator. */
@NullMarked
record Chipper(String restaurantId, String dishId) {
  /** Opens it in a new shop, with one dish, at all hours. */
  static Chipper open(String home, Path data) throws IOException {
    String[] operator = {
      "Grapevine-Credential", ClusterKey.read(data.resolve("cluster.key")).linkCredential()
    };
    Customer.post(
        home + "/v1/accounts",
        "{\"name\":\"Boss\",\"password\":\"" + Workers.PASSWORD + "\",\"role\":\"OPERATOR\"}",
        operator);
    Customer.send("PUT", home + "/v1/settings", "{\"business\":\"ONE_RESTAURANT\"}", operator);
    String[] boss = Workers.session(home, "Boss");
    String restaurant = "{\"name\":\"Chipper\",\"postcode\":\"D06 X285\"}";
    String id =
        Customer.post(home + "/v1/restaurants", restaurant, boss).path("restaurantId").asText();
    String path = home + "/v1/restaurants/" + id;
    Customer.send("PUT", path + "/owner", "{\"account\":\"Boss\"}", boss);
    Customer.send("PUT", path + "/profile", "{\"phone\":\"01 555 0199\"}", boss);
    Customer.send("PUT", path + "/hours", "{\"hours\":{\"mon-sun\":\"00:00-00:00\"}}", boss);
    Customer.send("PUT", path + "/payments", "{\"methods\":[\"CASH\"]}", boss);
    String cod = "{\"category\":\"Fish\",\"name\":\"Cod\",\"pricePence\":1250}";
    return new Chipper(id, Customer.post(path + "/menu/items", cod, boss).path("id").asText());
  }
}
