package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.RequestFailed;
import grapevine.client.ClientFixture;
import grapevine.common.Json;
import grapevine.ordering.orders.OrderRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Accounts through two front ends and three replica managers. */
class AccountsTest {
  private static final String PASSWORD = "correct horse";

  /** A front end trusts a session that it has checked for this long. */
  private static final Duration TRUSTED_MAX = Duration.ofSeconds(5);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @TempDir private Path home;
  @RegisterExtension private final ClientFixture client = new ClientFixture(() -> home);

  private final String fe1 = cluster.frontEnd(1);
  private final String fe2 = cluster.frontEnd(2);

  @Test
  void a_new_account_has_the_guests_orders_on_another_device() {
    Customer guest = new Customer(folder.resolve("guest.json"));
    OrderRequest basket = guest.basket(fe1);
    String orderId = guest.order(fe1, basket, "key-1", 2);
    Answer created = guest.through(fe1).create("Ann", PASSWORD, null, "key-2", null);
    assertThat(created.status()).isEqualTo(201);

    Customer phone = new Customer(folder.resolve("phone.json"));
    // The phone has no token, so the replica manager that answers may not have the account yet.
    cluster.awaitConvergence();
    phone.through(fe2).logIn("ann", PASSWORD);

    assertThat(phone.statusOf(fe2, orderId)).isEqualTo("PLACED");
    assertThat(phone.through(fe1).orders().json().at("/items/0/id").asText()).isEqualTo(orderId);
  }

  @Test
  void logging_out_at_one_front_end_ends_the_session_at_the_other() throws Exception {
    Path file = folder.resolve("bob.json");
    Customer bob = new Customer(file);
    Calls calls = bob.through(fe1);
    calls.create("Bob", PASSWORD, "COURIER", "key-3", null);
    calls.logIn("Bob", PASSWORD);
    Path copy = Files.copy(file, folder.resolve("stolen.json"));
    Customer thief = new Customer(copy);
    assertThat(thief.through(fe2).whoAmI().json().at("/account/role").asText())
        .isEqualTo("COURIER");

    calls.logOut();
    assertThat(calls.whoAmI().json().path("account").isNull()).isTrue();
    cluster.awaitConvergence();
    cluster.skipTimeOfDay(TRUSTED_MAX);
    RequestFailed failure =
        catchThrowableOfType(RequestFailed.class, () -> thief.through(fe2).whoAmI());
    assertThat(failure.problem().code()).isEqualTo("SESSION_INVALID");
  }

  @Test
  void one_name_is_one_account_whichever_front_end_is_asked() {
    Customer first = new Customer(folder.resolve("first.json"));
    Customer second = new Customer(folder.resolve("second.json"));
    first.through(fe1).create("Eve", PASSWORD, null, "key-4", null);
    RequestFailed taken =
        catchThrowableOfType(
            RequestFailed.class,
            () -> second.through(fe2).create("EVE", PASSWORD, null, "key-5", null));
    assertThat(taken.problem().code()).isEqualTo("NAME_TAKEN");

    first.through(fe1).logIn("Eve", PASSWORD);
    first.through(fe1).delete("Eve", "key-6", null);
    RequestFailed gone =
        catchThrowableOfType(RequestFailed.class, () -> first.through(fe1).logIn("Eve", PASSWORD));
    assertThat(gone.problem().code()).isEqualTo("CREDENTIALS_WRONG");
  }

  @Test
  @Tag("slow")
  void the_terminal_exports_an_account_and_erases_it_once_its_order_is_over() throws Exception {
    Path session = home.resolve("grapevine").resolve("session.json");
    Customer ida = new Customer(session);
    String orderId = ida.order(fe1, ida.basket(fe1), "key-7", 2);
    ida.through(fe1).create("Ida", PASSWORD, null, "key-8", null);
    ida.through(fe1).logIn("Ida", PASSWORD);
    assertThat(client.run(fe2, "", "account", "export")).as(client.err).isZero();
    assertThat(client.out).contains("\"Ida\"", orderId);

    assertThat(client.run(fe1, "erase\n" + PASSWORD, "account", "erase", "--json"))
        .as(client.err)
        .isEqualTo(8);
    String id = Json.read(client.out, JsonNode.class).path("id").asText();
    assertThat(client.run(fe2, "", "cancel", orderId)).as(client.err).isZero();
    cluster.skipWaitForSessions(id);

    assertThat(client.run(fe2, "", "account", "erasure", id, "--forget")).as(client.err).isZero();
    assertThat(client.out).contains("Erased on every server, with 1 order.");
    JsonNode left = Json.read(Files.readString(session), JsonNode.class);
    assertThat(left.hasNonNull("login") || left.hasNonNull("guest")).isFalse();
  }
}
