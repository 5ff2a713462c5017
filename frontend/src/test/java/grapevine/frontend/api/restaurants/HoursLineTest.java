package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A week's opening hours in one line. */
class HoursLineTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private JsonNode reading(String line) {
    return Shop.done(frontEnd.post("/v1/hours/reading", "{\"line\":\"" + line + "\"}"));
  }

  @Test
  void what_is_saved_is_what_the_reading_has_shown() {
    String line = "Mon-Fri 12-2, 5-10; Sat 12-11";
    JsonNode saved = new Shop(frontEnd).put("/hours", "{'hours':'" + line + "'}");
    assertThat(saved.path("hours")).isEqualTo(reading(line).path("hours"));
    assertThat(saved.path("line").asText())
        .isEqualTo("Mon-Fri 12:00-14:00, 17:00-22:00; Sat 12:00-23:00");
  }

  @Test
  void a_day_alone_is_all_day_for_a_heading_but_not_for_opening_hours() {
    Shop shop = new Shop(frontEnd);
    JsonNode shown =
        Shop.done(frontEnd.post("/v1/hours/reading", "{\"line\":\"Tuesday\",\"limit\":true}"));

    assertThat(shown.at("/hours/tue")).hasToString("[[\"00:00\",\"00:00\"]]");
    assertThat(
            shop.put("/menu/headings", "{'name':'Lunch','availability':{'hours':'Tuesday'}}")
                .toString())
        .contains("Tue 00:00-00:00");
    assertThat(reading("Tuesday").path("issue").asText()).contains("The hours are missing");
  }

  @Test
  void a_line_that_cannot_be_saved_gets_the_same_message_in_both() {
    Shop shop = new Shop(frontEnd);
    for (String line : List.of("Mon 5-10", "Fri 6pm-3am; Sat 2am-5am")) {
      HttpAnswer refused =
          frontEnd.put(
              "/v1/restaurants/" + shop.id() + "/hours",
              "{\"hours\":\"" + line + "\"}",
              "Authorization",
              shop.owner());
      assertThat(refused.refusal()).isEqualTo("422 EDIT_INVALID");
      assertThat(refused.text("pointer")).isEqualTo("/hours");
      assertThat(reading(line).path("issue").asText()).isEqualTo(refused.text("detail"));
    }
    assertThat(shop.get("/hours").path("line").asText()).isEqualTo("Mon-Sun 00:00-00:00");
  }
}
