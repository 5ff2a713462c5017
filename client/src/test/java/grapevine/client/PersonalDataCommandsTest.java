package grapevine.client;

import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Exporting and erasing a person's data. */
class PersonalDataCommandsTest extends ClientTestBase {
  private static final String GUEST = "{\"customerId\":\"g-1\",\"account\":null}";
  private static final String ANN = "{\"customerId\":\"g-1\",\"account\":{\"name\":\"Ann\"}}";
  private static final String COMPLETE = "{\"id\":\"e-1\",\"stage\":\"COMPLETE\",\"orders\":2}";
  private static final String NO_ORDERS = "{\"items\":[]}";

  private Path history;

  @BeforeEach
  void haveOrdered() throws IOException {
    client.becomeGuest();
    history = Files.createDirectories(folder.resolve(".grapevine")).resolve("history");
    Files.writeString(history, "DH1 3LE\n");
  }

  @Test
  void a_long_export_goes_into_a_new_file_that_only_its_owner_can_read() throws Exception {
    String data = "{\"names\":[\"" + "x".repeat(5 << 20) + "\"]}";
    Path file = folder.resolve("mine.json");
    client.respond(data, "{}");
    assertThat(client.runFirst("account", "export", file.toString())).isZero();
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    assertThat(client.runFirst("account", "export", file.toString())).isEqualTo(2);
    assertThat(client.errText).contains("already exists");
    assertThat(Files.readString(file).equals(data)).isTrue();
  }

  @Test
  void an_operator_exports_the_customer_of_an_order() throws Exception {
    client.respond("{\"orders\":[]}");
    assertThat(client.runFirst("account", "export", "--order", "o-1")).isZero();
    assertThat(client.first.takeRequest().getTarget()).isEqualTo("/v1/personal-data?order=o-1");
    assertThat(client.out).isEqualTo("{\"orders\":[]}\n");
  }

  @Test
  void nothing_is_erased_without_the_word() {
    for (String typed : new String[] {"", "y\n"}) {
      client.respond(GUEST);
      assertThat(erase(typed)).isEqualTo(2);
      assertThat(client.errText).contains("as a guest", "nothing was erased");
    }
    assertThat(client.first.getRequestCount()).isEqualTo(2);
    assertThat(history).exists();
  }

  @Test
  void an_account_is_erased_with_its_password_and_then_forgotten_here() throws Exception {
    Files.writeString(client.session, "{\"guest\":\"guest-1\",\"login\":\"login-1\"}");
    client.respond(ANN, "{\"id\":\"e-1\",\"stage\":\"PURGING\",\"missing\":[\"rm2\"]}", COMPLETE);
    client.first.enqueue(problem(401, "SESSION_INVALID"));
    client.respond(NO_ORDERS);

    assertThat(erase("erase\npass word\n")).isZero();

    client.first.takeRequest();
    assertThat(client.nextBody()).isEqualTo("{\"password\":\"pass word\"}");
    assertThat(client.errText).contains("the account Ann", "Not confirmed yet by rm2.");
    assertThat(client.out).isEqualTo("Erased on every server, with 2 orders.\n");
    assertThat(Files.readString(client.session)).doesNotContain("guest-1", "login-1");
    assertThat(history).doesNotExist();
  }

  @Test
  void a_guest_can_follow_an_open_order_until_the_erasure_is_complete() throws Exception {
    String waiting =
        "{\"id\":\"e-1\",\"stage\":\"ASKED\",\"openOrderCount\":1,\"openOrders\":[\"o-1\"]}";
    client.respond(GUEST, waiting);
    assertThat(erase("", "--yes")).isEqualTo(8);
    assertThat(client.out).contains("Waiting for 1 open order: o-1");
    assertThat(client.err).contains("grapevine account erasure e-1 --forget");
    assertThat(Files.readString(client.session)).contains("guest-1");
    assertThat(history).doesNotExist();

    client.respond(COMPLETE, NO_ORDERS);
    assertThat(client.runFirst("account", "erasure", "e-1", "--forget", "--json")).isZero();
    assertThat(client.out).isEqualTo(COMPLETE + "\n");
    assertThat(Files.readString(client.session)).doesNotContain("guest-1");
  }

  @Test
  void a_guest_whose_orders_were_not_erased_is_kept() throws Exception {
    client.respond(COMPLETE, "{\"items\":[{\"id\":\"o-2\"}]}");
    assertThat(client.runFirst("account", "erasure", "e-1", "--forget")).isZero();
    assertThat(client.errText).contains("not part of the erasure");
    assertThat(Files.readString(client.session)).contains("guest-1");
  }

  @Test
  void an_operator_who_erases_somebody_else_is_not_forgotten() throws Exception {
    client.respond(COMPLETE);
    assertThat(erase("", "--order", "o-1", "--order", "o-2", "--whole-customer", "--yes")).isZero();
    assertThat(client.nextBody())
        .isEqualTo("{\"orderIds\":[\"o-1\",\"o-2\"],\"wholeCustomer\":true}");
    assertThat(Files.readString(client.session)).contains("guest-1");
    assertThat(history).exists();
  }

  @Test
  void a_command_that_does_not_say_whom_it_means_erases_nobody() {
    assertThat(erase("", "--yes", "--account", "")).isEqualTo(2);
    assertThat(erase("", "--yes", "--whole-customer")).isEqualTo(2);
    assertThat(erase("", "--yes", "--account", "Ann", "--order", "o-1")).isEqualTo(2);
    assertThat(erase("", "--yes", "--cluster-key", "cluster.key")).isEqualTo(2);
    assertThat(client.errText).contains("say whom to erase");
    assertThat(client.first.getRequestCount()).isZero();
  }

  @Test
  void an_erased_order_says_so_in_place_of_its_customer() {
    client.respond(
        """
        {"id":"o-1","status":"COMPLETED","service":"DELIVERY","erased":true,"postcode":null,
        "deliverTo":{"name":"Erased","line1":"Erased","line2":null,"phone":null}}""");
    assertThat(client.runFirst("show", "o-1")).isZero();
    assertThat(client.out)
        .contains("The customer's data is erased")
        .doesNotContain("Erased", "null");
  }

  private int erase(String typed, String... options) {
    String[] args =
        Stream.concat(Stream.of("account", "erase"), Stream.of(options)).toArray(String[]::new);
    return client.run(ClientFixture.url(client.first), typed, args);
  }
}
