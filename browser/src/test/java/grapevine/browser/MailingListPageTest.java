package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An owner follows the checklist for moving, and starts a mailing list that a guest joins. */
@NullMarked
class MailingListPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser owner = Browser.open(Browser.DESK);
  @AutoClose private final Browser guest = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);

  @Test
  void a_refused_agreement_keeps_the_order_and_can_be_mended_and_withdrawn() {
    Workers.owner(home, "Olga");
    Workers.logIn(owner, home + "/kitchen", "Olga");
    owner.visit(home + "/kitchen#/shop/" + Customer.RESTAURANT);
    owner.click("#to-moving");
    owner.awaitText("[data-step=menu]", "Done");
    assertThat(owner.count("#moving [data-icon=check]")).isEqualTo(1);
    look(owner, "moving");
    Workers.open(owner, "Settings", "Mailing list");
    owner.click("#consent-box", "#save-consent-form");
    owner.awaitText("#consent-form-said", "Saved.");

    Customer.fillBasket(guest, home);
    Customer.toCheckout(guest);
    Customer.sayWhere(guest);
    assertThat(guest.find("#consent").isSelected()).isFalse();
    guest.click("#consent", "#place");
    guest.awaitText("#consent-email-wrong", "or untick the box");
    guest.type("#consent-email", "ada@example");
    look(guest, "consent-checkout");
    guest.click("#place");
    Customer.placed(guest);
    guest.awaitText("#consent-outcome", "Your order is not affected");
    look(guest, "consent-refused");
    guest.type("#consent-email", "ada@example.org");
    guest.click("#consent-again");
    guest.awaitText("#consent-outcome", "may now email you");

    owner.run(
        "URL.createObjectURL = file => (file.text().then(text => (window.saved = text)), '#/')"
            + "; HTMLAnchorElement.prototype.click = () => {}");
    owner.click("#download-customers");
    owner.awaitTrue("window.saved?.includes('ada@example.org,Ada King,no,')");

    guest.click("#consent-outcome a");
    guest.awaitText("#consents", "ada@example.org");
    look(guest, "consent-privacy");
    guest.click("[data-do=withdraw]");
    guest.awaitText("#consents", "is off the list");
    guest.click("#see");
    guest.awaitText("#data-consents", "Email me news");
    guest.picture("consent-data");

    owner.type("#withdraw-email", "ada@example.org");
    owner.click("#save-withdraw");
    owner.awaitText("#withdraw-said", "is not on the list");
    look(owner, "mailing-list");
  }

  private static void look(Browser browser, String name) {
    Workers.look(browser, name);
    browser.picture(name);
  }
}
