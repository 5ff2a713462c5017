package grapevine.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.link.LinkMessage;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.protocol.VectorTimestamp;
import java.io.IOException;
import java.time.Duration;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each front end has a name of its own, and customers open the name that all of them share. */
@NullMarked
class SharedNameTest {
  private static final String SHARED = "https://order.example.org";
  private static final String MACHINE = "https://m2.order.example.org";
  private static final String ALLOWED = "Access-Control-Allow-Origin";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @BeforeEach
  void shareAName() {
    frontEnd
        .cluster()
        .hearFrontEnd(new LinkMessage.FrontEndReport("fe2", MACHINE, VectorTimestamp.ZERO));
    storeThroughAnotherFrontEnd(SHARED);
  }

  @Test
  void the_first_request_that_a_machine_gets_from_the_shared_name_is_allowed() throws IOException {
    Request preflight =
        frontEnd
            .request("/v1/orders", "Origin", SHARED, "Access-Control-Request-Method", "POST")
            .method("OPTIONS", null)
            .build();

    try (Response answer = frontEnd.uncheckedClient().newCall(preflight).execute()) {
      assertThat(answer.code()).isEqualTo(204);
      assertThat(answer.header(ALLOWED)).isEqualTo(SHARED);
    }
  }

  @Test
  void the_shared_name_stays_allowed_while_no_replica_manager_answers() {
    assertThat(isAllowed(SHARED)).isTrue();
    frontEnd.cluster().cutOff();
    frontEnd.advance(Duration.ofSeconds(5));

    assertThat(isAllowed("https://stranger.example")).isFalse();
    assertThat(isAllowed(SHARED)).isTrue();
  }

  @Test
  void a_changed_public_address_takes_the_place_of_the_old_one() {
    assertThat(isAllowed(SHARED)).isTrue();
    storeThroughAnotherFrontEnd("https://pies.example.org");
    frontEnd.advance(Duration.ofSeconds(1));

    assertThat(isAllowed("https://pies.example.org")).isTrue();
    assertThat(isAllowed(SHARED)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://order.example.org", SHARED + ":8443", "https://x.order.example.org"})
  void names_that_only_resemble_the_shared_one_are_not_allowed(String origin) {
    assertThat(isAllowed(origin)).isFalse();
  }

  /** A browser keeps the customer's identity for one origin, so a page gets its own back. */
  @ParameterizedTest
  @CsvSource({
    "Origin, " + SHARED + ", " + SHARED,
    "Origin, " + MACHINE + ", " + MACHINE,
    "Origin, https://stranger.example, " + SHARED,
    "Host, m2.order.example.org, " + SHARED
  })
  void stripe_leads_back_to_the_customers_page_or_else_to_the_shared_name(
      String header, String value, String origin) {
    OnlinePayments payments = new OnlinePayments(frontEnd);
    String order = OnlinePayments.order(PaymentMethod.ONLINE);

    HttpAnswer placed = frontEnd.post("/v1/orders", order, "Idempotency-Key", "k", header, value);
    payments.run();

    assertThat(payments.book(placed.text("id")).checkout().returnUrl()).startsWith(origin + "/#/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/robots.txt", "/sitemap.xml"})
  void search_engines_learn_only_the_shared_name_from_a_machine(String path) throws IOException {
    Request request = frontEnd.request(path, "Host", "m2.order.example.org").build();

    try (Response answer = frontEnd.uncheckedClient().newCall(request).execute()) {
      assertThat(answer.body().string()).contains(SHARED + "/").doesNotContain("m2.");
    }
  }

  private boolean isAllowed(String origin) {
    return origin.equals(frontEnd.get("/v1/cluster", "Origin", origin).header(ALLOWED));
  }

  private void storeThroughAnotherFrontEnd(String publicUrl) {
    frontEnd
        .cluster()
        .force(new ChangeSettings(null, null, null, null, null, publicUrl, null, null, null, null));
  }
}
