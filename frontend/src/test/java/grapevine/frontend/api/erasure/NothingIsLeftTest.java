package grapevine.frontend.api.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.RunningFrontEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Invariants 36 and 37, for everything that people can write through the API. */
class NothingIsLeftTest {
  private static final String MARK = "Zzyzx";
  private static final String PHONE = "07700 900417";
  private static final String VINE = "/v1/restaurants/vine";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  @RegisterExtension final RunningFrontEnd twin = new RunningFrontEnd();
  private MarkedPeople people;

  @BeforeEach
  void live() {
    people = new MarkedPeople(frontEnd, MARK, PHONE);
    people.live();
  }

  @Test
  void no_row_has_the_marked_word_the_phone_or_the_postcode() {
    Pattern personal = Pattern.compile("(?i)" + MARK + "|900417|DH1 ?3LE");
    assertThat(people.rows()).filteredOn(personal.asPredicate()).hasSizeGreaterThan(40);

    people.eraseAll();

    assertThat(people.rows()).filteredOn(personal.asPredicate()).isEmpty();
  }

  /** Any hash of personal data would differ, with a key or without. */
  @Test
  void the_same_rows_are_left_as_in_a_cluster_whose_people_have_other_names_and_phones() {
    MarkedPeople others = new MarkedPeople(twin, "Qwyjbo", "07700 900999");
    others.live();

    people.eraseAll();
    others.eraseAll();

    List<String> differing = new ArrayList<>(people.rows());
    differing.removeAll(others.rows());
    // The hash of this refusal is salted with the client's key, which is the same only here.
    assertThat(differing).singleElement().asString().contains("link-gone");
  }

  @Test
  void the_money_adds_up_as_before_and_nothing_that_was_read_before_shows_the_people() {
    List<String> paths = new ArrayList<>();
    paths.add(VINE + "/orders?status=all");
    paths.add(VINE + "/orders/search?q=chana");
    paths.add(VINE + "/reviews");
    paths.add(VINE + "/staff");
    paths.add("/v1/notices");
    List<String> receipts = new ArrayList<>();
    for (JsonNode order : people.read(paths.get(0)).path("items")) {
      String path = "/v1/orders/" + order.path("id").asText();
      paths.add(path);
      paths.add(path + "/messages");
      receipts.add(path + "/receipt");
    }
    paths.forEach(people::read);
    String takings = people.read(VINE + "/takings").toString();
    List<JsonNode> totals = totals(receipts);
    assertThat(people.read(VINE).path("reviewCount").asInt()).isEqualTo(3);

    people.eraseAll();

    assertThat(Stream.concat(paths.stream(), receipts.stream()).map(people::read))
        .noneMatch(shown -> shown.toString().contains(MARK));
    assertThat(people.read(VINE + "/takings").toString())
        .isEqualTo(takings.replace("Driver " + MARK, "Erased"));
    assertThat(totals(receipts)).hasSize(6).isEqualTo(totals);
    assertThat(people.read(VINE).path("reviewCount").asInt()).isZero();
    assertThat(people.read(paths.get(0)).path("items"))
        .allMatch(order -> order.path("erased").asBoolean() && order.path("postcode").isNull());
  }

  private List<JsonNode> totals(List<String> receipts) {
    return receipts.stream().map(path -> people.read(path).required("totalPence")).toList();
  }

  @Test
  void the_export_has_every_marked_text_of_the_customer_and_no_secret() {
    JsonNode export = people.exportOfCustomer();

    assertThat(export.toString())
        .contains(
            Stream.of(
                    "Ms",
                    "Flat",
                    "Dish",
                    "Note",
                    "Door",
                    "Asks",
                    "Dear",
                    "Sorry",
                    "Cold for",
                    "Review",
                    "Thanks",
                    "Saved",
                    "Other",
                    "Notice",
                    "From",
                    "To")
                .map(text -> text + " " + MARK)
                .toList())
        .contains("zzyzx@example.org", PHONE, "push.example.com", "CONFIRM", "RESET")
        .doesNotContain("argon2", "BTBZMqHH6r4Tts7J", "phone-" + MARK, "Guest " + MARK);
    assertThat(export.at("/account/name").asText()).isEqualTo(MARK);
    assertThat(export.path("orders")).hasSize(2);
    assertThat(export.path("messages")).hasSize(6);
    assertThat(export.path("messages").findValuesAsText("written")).contains("true", "false");
    assertThat(export.path("favourites")).hasSize(1);
    assertThat(export.path("consents").findValuesAsText("email"))
        .containsExactly("news-zzyzx@example.org", "news-zzyzx@example.org");
    assertThat(export.at("/consents/0/wording").asText()).startsWith("Email me news");
  }

  @Test
  void the_export_of_a_driver_has_the_deliveries_without_their_customers() {
    JsonNode export = people.exportOfDriver();

    assertThat(export.at("/account/jobs/vine").asText()).isEqualTo("DRIVER");
    assertThat(export.path("deliveries")).hasSize(3);
    assertThat(export.toString().replace("Driver " + MARK, "")).doesNotContain(MARK, PHONE);
    assertThat(export.path("deliveries").findValuesAsText("postcode")).containsOnly("null");
  }

  @Test
  void one_order_leads_to_all_of_its_caller() {
    assertThat(people.exportOfCaller().path("orders")).hasSize(2);
  }
}
