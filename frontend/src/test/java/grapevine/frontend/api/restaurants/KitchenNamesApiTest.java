package grapevine.frontend.api.restaurants;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Who can write and read the numbers and kitchen names of dishes. */
@NullMarked
class KitchenNamesApiTest {
  private static final String CURRY =
      """
      {'category':'Mains','name':'Curry','number':'No. 18','kitchenName':'咖喱鸡','pricePence':1950,
       'options':[{'name':'Side','choices':[{'id':'rice','name':'Rice','kitchenName':'白饭'}]}]}
      """;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;

  @BeforeEach
  void open() {
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd);
  }

  @Test
  void the_public_menu_has_numbers_and_only_that_of_the_staff_has_kitchen_names() {
    done(adding(CURRY));

    assertThat(shop.get("/menu/items").findValuesAsText("kitchenName"))
        .containsExactlyInAnyOrder("咖喱鸡", "白饭");
    assertThat(shop.get("/menu").findValuesAsText("number")).containsExactly("18");
    assertThat(shop.get("/menu").toString()).doesNotContain("咖喱鸡", "白饭");
  }

  @Test
  void an_edit_keeps_the_words_that_it_leaves_out_and_an_empty_text_removes_them() {
    String path = "/menu/items/" + done(adding(CURRY)).path("id").asText();
    String options = "'options':[{'name':'Side','choices':[{'id':'rice','name':'Rice'%s}]}]";

    JsonNode kept = shop.put(path, "{" + options.formatted("") + "}");
    JsonNode removed =
        shop.put(
            path, "{'number':'','kitchenName':' '," + options.formatted(",'kitchenName':''") + "}");

    assertThat(kept.toString()).contains("\"18\"", "咖喱鸡", "白饭");
    assertThat(removed.toString()).doesNotContain("number", "kitchenName");
  }

  @Test
  void the_number_of_another_dish_on_the_menu_is_refused_with_that_dishs_name() {
    String curry = done(adding(CURRY.replace("No. 18", "18a"))).path("id").asText();
    String soup = "{'category':'Soups','name':'Soup','pricePence':400,'number':'#18A'}";

    assertThat(adding(soup).json().toString())
        .contains("/number", "Curry already has this number.");

    shop.put("/menu/items/" + curry, "{'number':'18a','onMenu':false}");
    assertThat(done(adding(soup)).path("number").asText()).isEqualTo("18A");
  }

  @Test
  void before_the_upgrade_has_ended_the_words_are_refused_and_other_edits_work() {
    frontEnd.cluster().hasLevel(FeatureLevel.NINTH);
    String soup = "{'category':'Soups','name':'Soup','pricePence':400,%s}";

    for (String words :
        new String[] {
          "'number':'1'",
          "'kitchenName':'汤'",
          "'options':[{'name':'Side','choices':[{'name':'Rice','kitchenName':'白饭'}]}]"
        }) {
      assertThat(adding(soup.formatted(words)).json().path("code").asText())
          .isEqualTo("UPGRADE_UNDER_WAY");
    }
    assertThat(adding(soup.formatted("'number':'','kitchenName':''")).status()).isEqualTo(201);
  }

  private HttpAnswer adding(String dish) {
    return owner().post("/v1/restaurants/" + shop.id() + "/menu/items", dish);
  }

  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }
}
