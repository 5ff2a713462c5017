package grapevine.frontend.api.erasure;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.PostAuthor;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.ThreadAndInboxIds;
import grapevine.ordering.messages.ThreadKind;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Large exports, and the facts for the page on privacy. {@link NothingIsLeftTest} has the rest. */
class PersonalDataApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  @Tag("slow")
  void an_export_has_all_of_5000_orders_and_of_a_thread_that_is_longer_than_a_page()
      throws IOException {
    String session = frontEnd.bearer("ann", Role.CUSTOMER);
    String first =
        frontEnd
            .post("/v1/orders", Basket.order(), "Authorization", session, "Idempotency-Key", "k")
            .text("id");
    copy(first, 4_999);
    PostAuthor cook = new PostAuthor("kim", "kim", "Kim");
    for (int i = 0; i < 250; i++) {
      String thread = ThreadAndInboxIds.ofOrder(first);
      frontEnd
          .cluster()
          .make(
              new PostMessage(
                  ThreadKind.ORDER, thread, null, first, cook, Role.RESTAURANT, "No. " + i, i));
    }

    // Checking so many orders against the contract takes long.
    Request request = frontEnd.request("/v1/personal-data", "Authorization", session).build();
    try (Response file = frontEnd.uncheckedClient().newCall(request).execute()) {
      JsonNode export = Json.mapper().readTree(file.body().bytes());

      assertThat(file.header("Content-Disposition")).startsWith("attachment");
      assertThat(export.path("orders").size()).isEqualTo(5_000);
      assertThat(export.path("messages").size()).isEqualTo(250);
    }
  }

  private void copy(String orderId, int times) {
    CallId callId = DerivedIds.callIdOf(orderId).orElseThrow();
    OperationRow row =
        frontEnd.cluster().rows().stream()
            .filter(each -> each.callId().equals(callId))
            .findFirst()
            .orElseThrow();
    String json = new String(row.body().bytes(), StandardCharsets.UTF_8);
    for (int i = 0; i < times; i++) {
      Hash128 copy = DerivedIds.callId("ann", "copy " + i);
      String placed = json.replace(orderId, DerivedIds.orderId(copy));
      frontEnd.cluster().make(copy.toCallId(), Json.read(placed, Operation.class));
    }
  }

  @Test
  void only_operators_read_the_data_of_others() {
    Person ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
    Person operator = Person.withCredential(frontEnd);
    String order = done(ann.post("/v1/orders", Basket.order())).path("id").asText();

    for (String whom : List.of("account=ann", "order=" + order)) {
      String path = "/v1/personal-data?" + whom;
      assertThat(done(operator.get(path)).at("/account/name").asText()).isEqualTo("ann");
      assertThat(Person.account(frontEnd, "bob", Role.RESTAURANT).get(path).status())
          .isEqualTo(403);
      assertThat(Person.guest(frontEnd).get(path).status()).isEqualTo(401);
    }
    assertThat(operator.get("/v1/personal-data?order=none").code()).isEqualTo("ORDER_UNKNOWN");
  }

  @Test
  void the_facts_on_privacy_follow_the_settings_and_the_webhooks() {
    Person operator = Person.withCredential(frontEnd);
    List<String> outside = List.of("postcodeLookups", "stripe", "mail", "webhooks");
    JsonNode before = done(frontEnd.get("/v1/privacy"));

    done(
        operator.put(
            "/v1/settings",
            "{'postcodeLookups':true,'onlinePayments':true,'retentionMonths':6,"
                + "'publicUrl':'shop.example','mailFrom':'a@shop.example'}"));
    done(operator.post("/v1/webhooks", "{'url':'https://till.example.com/'}"));
    JsonNode after = done(frontEnd.get("/v1/privacy"));

    assertThat(outside).noneMatch(field -> before.path(field).asBoolean());
    assertThat(outside).allMatch(field -> after.path(field).asBoolean());
    assertThat(before.path("retentionMonths").isNull()).isTrue();
    assertThat(after.path("retentionMonths").asInt()).isEqualTo(6);
  }
}
