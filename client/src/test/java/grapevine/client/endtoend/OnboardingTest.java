package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A new owner opens a restaurant from a file, and sells a dish with a size and an extra. */
class OnboardingTest {
  private static final String MENU =
      """
      Section,Dish,Size,Price,Allergens
      Pizza,Margherita,10 inch,9.50,"gluten, milk"
      Pizza,Margherita,14 inch,13.00,"gluten, milk"
      Drinks,Lemonade,,2.20,none
      """;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  private final String fe1 = cluster.frontEnd(1);
  private final String fe2 = cluster.frontEnd(2);

  @Test
  void an_owner_moves_in_with_a_file_and_sells_a_dish_with_a_size_an_extra_and_an_allergen()
      throws Exception {
    Calls kitchen = Customer.loggedIn("Nonna", "RESTAURANT", fe1, folder).through(fe1);
    String id =
        kitchen
            .open(json("{'name':'Nonna','postcode':'dh1 3le','cuisines':['pizza']}"), "open")
            .json()
            .path("restaurantId")
            .asText();
    Path file = Files.writeString(folder.resolve("menu.csv"), MENU);
    assertThat(kitchen.importMenu(id, file, "import").json().path("added").asInt()).isEqualTo(2);
    kitchen.set(
        id,
        "menu/items/margherita",
        json(
            """
            {'options':[
             {'id':'size','name':'Size','min':1,'max':1,'choices':[
              {'name':'10 inch','diet':[],'allergens':[]},
              {'name':'14 inch','pricePence':350,'diet':[],'allergens':[]}]},
             {'name':'Extras','choices':[
              {'name':'Walnuts','pricePence':120,'diet':['vegan'],'allergens':['nuts']}]}]}\
            """),
        "extras");
    kitchen.set(
        id,
        "hours",
        json("{'hours':{'mon-sun':[['00:00','00:00']]},'dates':{'2031-12-25':[]}}"),
        "hours");

    Customer customer = new Customer(folder.resolve("customer.json"));
    // The customer has no token, so any replica manager may answer.
    cluster.awaitConvergence();
    assertThat(isListed(customer, id)).isTrue();
    assertThat(customer.through(fe2).menu(id).json().toString()).contains("Walnuts");
    OrderRequest basket =
        new OrderRequest(
            id,
            FulfilmentType.COLLECTION,
            null,
            List.of(new BasketLine("margherita", 1, List.of("size-14-inch", "extras-walnuts"))),
            null,
            0,
            null,
            null,
            1_420L,
            null,
            null,
            null);
    JsonNode line = customer.through(fe2).place(basket, "order").json().at("/lines/0");
    assertThat(line.path("choices").toString()).isEqualTo("[\"14 inch\",\"Walnuts\"]");
    assertThat(line.path("allergens").toString()).isEqualTo("[\"gluten\",\"milk\",\"nuts\"]");
  }

  private boolean isListed(Customer customer, String id) {
    String[] search = {
      "postcode",
      "DH1 3LE",
      "cuisine",
      "pizza",
      "q",
      "margherita",
      "openNow",
      "true",
      "limit",
      "100"
    };
    return customer.through(fe2).restaurants(search).json().path("items").findValues("id").stream()
        .anyMatch(each -> each.asText().equals(id));
  }

  private static ObjectNode json(String text) throws Exception {
    return (ObjectNode) Json.mapper().readTree(text.replace('\'', '"'));
  }
}
