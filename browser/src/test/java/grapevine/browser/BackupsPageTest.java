package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.security.ClusterKey;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.serve.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real {@code serve} with the real restic, from the set-up's step to a customer's lost order. */
@NullMarked
class BackupsPageTest {
  private static final String READY = "  orders  ";
  private static final Duration DRILL_MAX = Duration.ofMinutes(2);

  @TempDir Path folder;
  private final Map<String, String> ports = Commands.freePorts();
  private final String home = "http://127.0.0.1:" + ports.get("--port");
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);

  @Test
  void the_set_up_ends_with_a_saved_kit_which_restores_the_shop() throws Exception {
    browser.keepTimeWith(InstantSource.system());
    try (Commands commands = new Commands(folder, List.of())) {
      Commands.Running shop = commands.serve("--data", "shop", "--country", "IE", ports);
      shop.awaitOutput(READY);
      Chipper.open(home, folder.resolve("shop"));
      seeTheProblem();
      chooseTheDestination();
      saveTheKit();
      String order = order();
      String customer = browser.driver().getWindowHandle();
      browser.newTab();
      browser.visit(home + "/kitchen");
      browser.find(Workers.card(order));

      shop.kill();
      commands.serve("restore", "--kit", "kit.txt", "--data", "new").awaitExit(0);
      commands.serve("--data", "new").awaitOutput(READY);

      // The restore has ended the login, but the page still knows the orders that it showed.
      browser.awaitText("form.login", "Log in", DRILL_MAX);
      browser.type("input[name=name]", "Boss");
      browser.type("input[name=password]", Workers.PASSWORD);
      browser.click("form.login button.main");
      browser.awaitText("#lost", "Call the customer: Customer, 01 555 0100", DRILL_MAX);
      browser.picture("lost-in-kitchen");
      browser.toTab(customer);
      browser.awaitText("#lost", "this order was lost", DRILL_MAX);
      assertThat(browser.text("#main")).doesNotContain("Placed", "Not found");
      browser.driver().navigate().refresh();
      browser.awaitText("#lost", "this order was lost");
      assertThat(browser.url()).contains(order);
      browser.awaitText("#contact", "555 0199");

      ClusterKey key = ClusterKey.read(folder.resolve("new/cluster.key"));
      browser.visit(home + "/mail#/order/" + new MailTokensAndHashes(key).orderSecret(order));
      browser.awaitText("#gone", "the order may be lost");
      browser.awaitText("#contact", "555 0199");
      browser.picture("lost-by-mail");
    }
  }

  private void seeTheProblem() {
    Workers.logIn(browser, home + "/office", "Boss");
    browser.visit(home + "/kitchen");
    Workers.awaitStatus(browser, "#problem", "have no backup");
    browser.visit(home + "/office");
    browser.awaitText("#main", "Next: set up backups");
    browser.click("#problem-strip a");
    browser.awaitText("#problems", "Choose a destination");
    Workers.look(browser, "problems");
    browser.picture("problems");
  }

  private void chooseTheDestination() {
    browser.visit(home + "/office#/set-up");
    browser.awaitText("#main", "Step 5 of 6");
    browser.type("#backup-destination", "my backups");
    browser.click("#save-backups");
    browser.awaitText("#backups-said", "Enter a destination such as");
    browser.click("#backup-kind option[value=FOLDER]");
    browser.type("#backup-destination", folder.resolve("backups").toString());
    browser.click("#save-backups");
    browser.awaitText("#main", "Save the kit now", DRILL_MAX);
    assertThat(browser.isShown("#go-on")).isFalse();
  }

  private void saveTheKit() throws IOException {
    browser.run(
        "window.print = () => window.kit = document.querySelector('.printout').textContent");
    browser.click("#print-kit");
    browser.awaitTrue("window.kit !== undefined");
    Files.writeString(folder.resolve("kit.txt"), String.valueOf(browser.run("return window.kit")));
    browser.click("#go-on");
    browser.awaitText("h1", "Chipper is ready");
    browser.visit(home + "/office#/backups");
    browser.awaitText("#backup-state", "Last restored successfully on", DRILL_MAX);
    browser.awaitText("#main", "on the same disk");
    browser.picture("backups");
  }

  private String order() {
    browser.visit(home + "/");
    browser.click(".dish > button");
    browser.click("#to-checkout, .to-basket .button");
    browser.click("input[value=COLLECTION]");
    browser.type("#deliver-name", "Customer");
    browser.type("#deliver-phone", "01 555 0100");
    browser.click("#place:enabled");
    return Customer.placed(browser);
  }
}
