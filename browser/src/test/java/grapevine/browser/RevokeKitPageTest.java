package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import grapevine.client.endtoend.MailServers;
import grapevine.common.security.ClusterKey;
import grapevine.serve.Commands;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real {@code serve}, whose second operator takes the kit and leaves. */
@NullMarked
class RevokeKitPageTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path folder;
  private final Map<String, String> ports = Commands.freePorts();
  private final String home = "http://127.0.0.1:" + ports.get("--port");
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);

  @AutoClose("stop")
  private final GreenMail mail = MailServers.started();

  @Test
  void the_owner_hears_of_a_download_and_revokes_the_kit_after_deleting_the_account()
      throws Exception {
    browser.keepTimeWith(InstantSource.system());
    try (Commands commands = new Commands(folder, List.of())) {
      String server = "--mail-server=smtp+plain://127.0.0.1:" + mail.getSmtp().getPort();
      commands.serve("--data", "shop", "--country", "IE", server, ports).awaitOutput("  orders  ");
      setUp();

      mail.purgeEmailFromAllMailboxes();
      Customer.post(home + "/v1/office/backups/kit", "", Workers.session(home, "Leaver"));
      assertThat(mail.waitForIncomingEmail(PATIENCE.toMillis(), 1)).isTrue();
      MimeMessage alert = mail.getReceivedMessages()[0];
      assertThat(alert.getHeader("To")).containsExactly("boss@example.org");
      assertThat(alert.getContent().toString()).contains("Leaver downloaded the emergency kit");
      assertThat(commands.serve("--data", "shop", "--reset-password").awaitExit(1))
          .contains("several operators", "Boss", "Leaver");

      Workers.logIn(browser, home + "/office", "Boss");
      browser.visit(home + "/office#/find?q=Leaver");
      browser.click("[data-do=delete]");
      browser.click("dialog .main");
      browser.click("#revocation-offer a");
      revoke();

      browser.visit(home + "/office#/record");
      browser.awaitShown("Boss revoked the emergency kit.");
      assertThat(browser.text("#record")).contains("Leaver downloaded the emergency kit.");
    }
  }

  private void setUp() throws Exception {
    String[] credential = credential();
    String settings = "{\"mailFrom\":\"shop@shop.example\",\"publicUrl\":\"" + home + "\"}";
    for (String name : List.of("Boss", "Leaver")) {
      Customer.post(
          home + "/v1/accounts",
          "{\"name\":\"%s\",\"password\":\"%s\",\"role\":\"OPERATOR\"}"
              .formatted(name, Workers.PASSWORD),
          credential);
    }
    Customer.send("PUT", home + "/v1/settings", settings, credential);
    giveAddress("Boss", "boss@example.org");
    giveAddress("Leaver", "leaver@example.org");
    assertThat(mail.waitForIncomingEmail(PATIENCE.toMillis(), 2)).as("confirmations").isTrue();
    String destination = "{\"destination\":\"" + folder.resolve("backups") + "\"}";
    Customer.send("PUT", home + "/v1/office/backups", destination, credential);
  }

  private void giveAddress(String name, String address) {
    String body = "{\"email\":\"" + address + "\"}";
    Customer.send("PUT", home + "/v1/email", body, Workers.session(home, name));
  }

  private void revoke() {
    browser.click("#revoke-kit");
    browser.awaitText("dialog", "tell your kitchens first");
    browser.picture("revoke-kit");
    browser.click("dialog .main");
    browser.awaitText("#revocation-said", "The kit is revoked.", PATIENCE);
    browser.awaitText("form.login", "Log in", PATIENCE);
    browser.type("input[name=name]", "Boss");
    browser.type("input[name=password]", Workers.PASSWORD);
    browser.click("form.login button.main");
    browser.awaitText("#revocation-steps", "save the new emergency kit");
    browser.awaitText("#kit-said", "Save the kit now");
    Workers.look(browser, "backups after a revocation");
    browser.picture("kit-revoked");
  }

  private String[] credential() throws IOException {
    ClusterKey key = ClusterKey.read(folder.resolve("shop/cluster.key"));
    return new String[] {"Grapevine-Credential", key.linkCredential()};
  }
}
