package grapevine.serve;

import static grapevine.serve.Caller.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.serve.Commands.Running;
import grapevine.serve.backup.EarlierBackups;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the people of a real shop find after a restore, and after a revocation of the kit. */
@NullMarked
@Tag("slow")
class RestoredAccessTest {
  private static final String NEW_PASSWORD = "other invented words";
  private static final String EMAIL = "olga@example.org";
  private static final String NEW_EMAIL = "olga@example.com";
  private static final String LOGIN = "{'name':'%s','password':'%s'}";

  @TempDir Path folder;
  private BackedUpShop shop;
  private Outside outside;
  private Running running;
  private Caller stranger;
  private Caller owner;
  private String restaurantId;
  private String path;

  @BeforeEach
  void open() throws Exception {
    shop = new BackedUpShop(folder);
    outside = new Outside();
    running = shop.open();
    stranger = Caller.stranger(shop);
    Caller.withClusterKey(shop).createAccount("Boss", "OPERATOR");
    Caller.withClusterKey(shop).createAccount("Olga", "RESTAURANT");
    owner = Caller.loggedIn(shop, "Olga", PASSWORD);
    restaurantId =
        owner
            .done("POST /v1/restaurants", "{'name':'Chipper','postcode':'D06 X285'}")
            .path("restaurantId")
            .asText();
    path = "/v1/restaurants/" + restaurantId;
  }

  @AfterEach
  void stop() throws Exception {
    shop.close();
    outside.close();
  }

  @Test
  void
      r30_a_stolen_tablet_a_dismissed_cook_and_an_old_password_and_address_stay_out_after_a_restore()
          throws Exception {
    JsonNode stolen = pair("Terrace");
    Caller counter = Caller.withSession(shop, pair("Counter"));
    Caller cook = owner.hire(restaurantId, "COOK", "Kim");
    Caller thief = Caller.loggedIn(shop, "Olga", PASSWORD);
    confirmTheOwnersAddress();
    Caller loggedOut = owner.hire(restaurantId, "COOK", "Lee");
    shop.chooseFolder();
    running.awaitOutput("backups have expired");
    LocalDate earlier = LocalDate.now(ZoneId.systemDefault()).minusDays(3);
    EarlierBackups.repeatLast(folder.resolve("shop"), folder.resolve("kit.txt"), earlier);

    owner.done("DELETE " + path + "/tablets/" + stolen.path("id").asText(), "");
    owner.done("DELETE " + path + "/staff/Kim", "");
    loggedOut.done("DELETE /v1/sessions", "");
    owner.done("PUT /v1/email", "{'email':'%s'}", NEW_EMAIL);
    String change = "{'oldPassword':'%s','password':'%s'}";
    owner.done("PUT /v1/password", change, PASSWORD, NEW_PASSWORD);
    Caller.withClusterKey(shop).createAccount("Successor", "OPERATOR");
    Caller.withClusterKey(shop).done("DELETE /v1/accounts/Boss", "");
    shop.drill();
    assertThat(shop.problems()).doesNotContain("DRILL_FAILED");
    assertThat(running.output()).contains("backed up the changes");
    running.kill();

    assertThat(shop.restoreInPlace("--at " + earlier.plusDays(1)))
        .contains("tablets: 1 (Terrace)", "dismissed or demoted: 1 (Kim)", "Settings > Access")
        .contains("serve --reset-password 'Olga' --data shop", "If no operator is left");
    shop.start("shop");

    assertThat(Caller.withSession(shop, stolen).send("GET " + path + "/orders", "").body())
        .contains("\"tabletRemoved\":true");
    assertThat(readsOrders(cook)).isFalse();
    assertThat(readsOrders(thief)).isFalse();
    assertThat(readsOrders(counter)).isTrue();
    assertThat(readsOrders(owner)).isFalse();
    assertThat(readsOrders(loggedOut)).isFalse();
    nobodyLearnsThatThePasswordIsGone();
    recoverTheOwnerAndAnOperator();
    assertThat(owner.done("GET /v1/access?restaurantId=" + restaurantId, "").toString())
        .contains("Counter", "RESTORE")
        .doesNotContain("Terrace", "Kim");
    theOldAddressGetsNoResetLink();
  }

  private void confirmTheOwnersAddress() throws Exception {
    outside.becomeMailServer(Caller.withClusterKey(shop));
    owner.done("PUT /v1/email", "{'email':'%s'}", EMAIL);
    String secret =
        new MailTokensAndHashes(shop.directory().key()).confirmSecret(owner.accountId(), EMAIL);
    stranger.done(
        "POST /v1/mail-links/confirm", "{'secret':'%s','password':'%s'}", secret, PASSWORD);
  }

  private void nobodyLearnsThatThePasswordIsGone() throws Exception {
    for (String password : new String[] {PASSWORD, NEW_PASSWORD}) {
      assertThat(stranger.send("POST /v1/sessions", LOGIN, "Olga", password).body())
          .contains("CREDENTIALS_WRONG")
          .doesNotContain("restore");
    }
  }

  /** The new address gets the link only after the shop has dealt with the earlier requests. */
  private void theOldAddressGetsNoResetLink() throws Exception {
    assertThat(owner.done("GET /v1/email", "").has("email")).isFalse();
    int mails = outside.count(EMAIL);
    stranger.done("POST /v1/password-resets", "{'name':'%s'}", EMAIL);
    stranger.done("POST /v1/password-resets", "{'name':'Olga'}");

    owner.done("PUT /v1/email", "{'email':'%s'}", NEW_EMAIL);
    String secret =
        new MailTokensAndHashes(shop.directory().key()).confirmSecret(owner.accountId(), NEW_EMAIL);
    stranger.done(
        "POST /v1/mail-links/confirm", "{'secret':'%s','password':'%s'}", secret, NEW_PASSWORD);
    int newMails = outside.count(NEW_EMAIL);
    stranger.done("POST /v1/password-resets", "{'name':'%s'}", NEW_EMAIL);
    await().atMost(Commands.PATIENCE).until(() -> outside.count(NEW_EMAIL) > newMails);
    assertThat(outside.count(EMAIL)).isEqualTo(mails);
  }

  private void recoverTheOwnerAndAnOperator() throws Exception {

    String reset = secretIn(shop.run(0, "--data shop --reset-password Olga"));
    stranger.done("POST /v1/links/use", "{'secret':'%s','password':'%s'}", reset, NEW_PASSWORD);
    owner = Caller.loggedIn(shop, "Olga", NEW_PASSWORD);
    assertThat(readsOrders(owner)).isTrue();

    String invitation = secretIn(shop.run(0, "--data shop --reset-password"));
    String use = "{'secret':'%s','name':'Successor','password':'%s'}";
    stranger.done("POST /v1/links/use", use, invitation, PASSWORD);
    Caller.loggedIn(shop, "Successor", PASSWORD).done("GET /v1/record", "");
  }

  @Test
  void a_revoked_kit_is_named_by_the_command_and_the_tablet_and_frees_the_tablets_name()
      throws Exception {
    Caller tablet = Caller.withSession(shop, pair("Counter"));

    assertThat(shop.run(0, "--data shop --revoke-kit"))
        .contains("pair its tablets again", "choose their PINs again", "under Settings, Access");

    assertThat(shop.get(BackedUpShop.BACKUPS)).contains("pair its tablets again");
    assertThat(tablet.send("PUT /v1/tablet/report", "{}").body())
        .contains("SESSION_INVALID", "\"kitRevoked\":true")
        .doesNotContain("tabletRemoved");
    assertThat(owner.send("GET " + path + "/orders", "").body())
        .contains("SESSION_INVALID")
        .doesNotContain("kitRevoked");
    owner = Caller.loggedIn(shop, "Olga", PASSWORD);
    assertThat(readsOrders(Caller.withSession(shop, pair("Counter")))).isTrue();
  }

  private JsonNode pair(String name) throws Exception {
    return owner.done("POST " + path + "/tablets", "{'name':'%s'}", name);
  }

  private boolean readsOrders(Caller who) throws Exception {
    return who.may("GET " + path + "/orders", "");
  }

  private static String secretIn(String output) {
    return output.strip().replaceFirst("(?s).*#", "");
  }
}
