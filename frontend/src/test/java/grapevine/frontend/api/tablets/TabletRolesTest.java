package grapevine.frontend.api.tablets;

import static grapevine.frontend.api.tablets.TwoTablets.bearer;
import static grapevine.frontend.api.tablets.TwoTablets.by;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.frontend.contract.Contract;
import grapevine.frontend.contract.Operation;
import grapevine.frontend.contract.Sample;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import okhttp3.Request;
import okhttp3.Response;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rule T1: a paired tablet may call what the contract gives to it, and nothing else. */
@NullMarked
class TabletRolesTest {
  private static final String NOT_FOR_TABLETS =
      "403 A tablet cannot do this. Log in with your password.";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private TwoTablets two;
  private String sale;
  private int requests;

  @BeforeEach
  void open() {
    two = new TwoTablets(frontEnd);
    sale = two.sell(by("kim", 0)).substring("/v1/orders/".length());
  }

  @Test
  void t1_every_operation_treats_a_tablet_as_the_contract_says() throws IOException {
    SoftAssertions softly = new SoftAssertions();
    for (Operation operation : Contract.shipped().operations()) {
      // A logout would end the tablet's session.
      if (operation.toString().equals("DELETE /v1/sessions")) {
        continue;
      }
      List<String> roles = operation.roles();
      String answer = answerTo(operation);
      var that = softly.assertThat(answer).as(operation.toString());
      if (roles.contains("anybody")) {
        that.doesNotStartWith("403");
      } else if (roles.contains("any-person")) {
        that.isEqualTo(NOT_FOR_TABLETS);
      } else if (roles.stream()
          .anyMatch(List.of("its-tablet", "its-cook", "its-courier")::contains)) {
        that.isNotEqualTo(NOT_FOR_TABLETS);
      } else {
        that.startsWith("4");
      }
    }
    softly.assertAll();
  }

  @Test
  void t1_a_tablet_reads_what_is_public_and_nothing_of_a_person() {
    for (String path : List.of("/v1/privacy", "/v1/restaurants?postcode=DH13LE", "/v1/notices")) {
      assertThat(get(path).status()).as(path).isEqualTo(200);
    }
    for (String path : List.of("/v1/orders", "/v1/favourites", "/v1/email", "/v1/consents")) {
      assertThat(get(path).status()).as(path).isEqualTo(403);
    }
  }

  @Test
  void t1_a_tablet_watches_its_orders_but_no_messages() throws IOException {
    String board = "/v1/events?watch=orders:" + two.shop.id();
    try (Response stream = frontEnd.stream(board, "Authorization", bearer(two.counter))) {
      assertThat(stream.code()).isEqualTo(200);
    }
    for (String watch : List.of("messages", "messages:unread")) {
      try (Response stream =
          frontEnd.stream(board + "&watch=" + watch, "Authorization", bearer(two.counter))) {
        assertThat(stream.code()).as(watch).isEqualTo(403);
        assertThat(stream.body().string()).contains("\"watch\":\"" + watch + "\"");
      }
    }
  }

  private HttpAnswer get(String path) {
    return frontEnd.get(path, "Authorization", bearer(two.counter));
  }

  /** The status of the contract's example, and the detail of a 403. */
  private String answerTo(Operation operation) throws IOException {
    Map<String, String> names = new HashMap<>(Map.of("secret", "unknown"));
    operation.parameters("path").keySet().forEach(name -> names.put(name, sale));
    Request request =
        Sample.of(operation)
            .get(0)
            .request(frontEnd.url(), names, ++requests)
            .header("Authorization", bearer(two.counter))
            .build();
    try (Response response = frontEnd.uncheckedClient().newCall(request).execute()) {
      return response.code() == 403
          ? "403 " + Json.mapper().readTree(response.body().string()).path("detail").asText()
          : Integer.toString(response.code());
    }
  }
}
