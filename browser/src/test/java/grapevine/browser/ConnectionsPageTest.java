package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import grapevine.client.endtoend.MailServers;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import grapevine.standin.Payment;
import grapevine.standin.StripeStandIn;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/** The owner of one restaurant finds the pages for email and Stripe, and connects both. */
@NullMarked
class ConnectionsPageTest {
  private static final String PASSWORD = "tr0ub4dor-and-three";

  @TempDir Path folder;
  @AutoClose private final StripeStandIn stripe = new StripeStandIn(TestClock::nowMillis);

  @AutoClose("stop")
  private final GreenMail mail = MailServers.started();

  @AutoClose
  private final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo().withStandInAt(stripe.url());

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  ConnectionsPageTest() throws IOException {}

  @Test
  void the_set_up_leads_to_email_and_stripe_and_both_work_at_once() throws Exception {
    cluster.beforeAll(null);
    String home = cluster.frontEnd(1);
    String restaurant = openShop(home);

    browser.visit(home + "/office#/set-up");
    browser.click("#to-mail");
    connectMail();
    browser.visit(home + "/office#/set-up");
    browser.click("#to-stripe");
    connectStripe();

    assertThat(browser.driver().getPageSource()).doesNotContain(stripe.key());
    browser.visit(home + "/kitchen#/payments/" + restaurant);
    browser.await("[name=ways][value=ONLINE]:checked");
    browser.visit(home + "/office#/stripe");
    browser.click("[data-do=remove-stripe]");
    browser.click("dialog .main");
    browser.awaitShown("The key is removed.");
    assertThat(stripe.webhooks().all()).isEmpty();
    browser.visit(home + "/office#/record");
    browser.awaitShown("Stripe key: removed");
    assertThat(browser.text("#record")).contains("Mail server: entered", "Mail server: changed");
    assertThat(browser.complaints()).allMatch(line -> line.matches(".*/v1/office/.* 40[09] .*"));
  }

  @Test
  void a_restaurant_s_connect_account_is_saved_and_then_tested_at_stripe() throws Exception {
    String home = cluster.started().frontEnd(1);
    Workers.account(home, "Boss", "OPERATOR");
    Workers.putAsOperator(
        home + "/v1/settings", "{\"business\":\"MARKETPLACE\",\"publicUrl\":\"" + home + "\"}");
    OpenShop shop = OpenShop.inDurham(home, "The Pot", "Olga");
    Workers.logIn(browser, home + "/office", "Boss");
    browser.visit(home + "/office#/stripe");
    browser.type("#stripe-key", stripe.key(), Keys.ENTER);
    browser.awaitText("#stripe-said", "Stripe is connected.");
    stripe.faults().disconnect("acct_stranger");
    browser.visit(home + "/office#/find?q=Pot");
    browser.click("[data-id='" + shop.id + "'] [data-do=stripe-account]");

    String payments = home + "/v1/restaurants/" + shop.id + "/payments";
    String[] boss = Workers.session(home, "Boss");
    browser.type("[data-account]", "acct_stranger", Keys.ENTER);
    browser.awaitText("#restaurants", "The account is saved, but its test has failed.");
    assertThat(browser.text("#restaurants")).contains("does not have access to account");
    assertThat(Customer.send("GET", payments, "", boss).path("account").asText())
        .isEqualTo("acct_stranger");

    browser.type("[data-account]", "acct_pot", Keys.ENTER);
    browser.awaitText("#restaurants", "Saved.");
    assertThat(browser.text("#restaurants")).doesNotContain("has failed");
    assertThat(stripe.ledger().payments())
        .last()
        .extracting(Payment::account)
        .isEqualTo("acct_pot");
  }

  private String openShop(String home) {
    Workers.account(home, "Boss", "OPERATOR");
    Workers.putAsOperator(
        home + "/v1/settings", "{\"business\":\"ONE_RESTAURANT\",\"publicUrl\":\"" + home + "\"}");
    String[] boss = Workers.session(home, "Boss");
    String profile = "{\"name\":\"The Pot\",\"postcode\":\"DH1 3LE\"}";
    String id =
        Customer.post(home + "/v1/restaurants", profile, boss).path("restaurantId").asText();
    String shop = home + "/v1/restaurants/" + id;
    Workers.give(home, id, "Boss");
    Customer.send("PUT", shop + "/hours", "{\"hours\":\"24/7\"}", boss);
    Customer.send("PUT", shop + "/payments", "{\"methods\":[\"CASH\"]}", boss);
    String dish = "{\"name\":\"Stew\",\"category\":\"Mains\",\"pricePence\":1200}";
    Customer.post(shop + "/menu/items", dish, boss);
    Workers.logIn(browser, home + "/office", "Boss");
    return id;
  }

  private void connectMail() {
    mail.setUser("shop@shop.example", "shop", PASSWORD);
    browser.type("#mail-host", " 127.0.0.1:" + mail.getSmtp().getPort());
    browser.click("#mail-encryption [value=NONE]");
    browser.type("#mail-user", "shop");
    browser.type("#mail-password", "wrong");
    browser.click("#save-mail-server");
    browser.awaitText("#mail-server-said", "Saved.");
    browser.type("#mail-from", "shop@shop.example");
    browser.click("#save-mail");
    browser.awaitText("#mail-said", "Email is on.");
    browser.type("#test-to", "boss@example.org");
    browser.click("#save-test");
    browser.awaitText("#test-said", "refused the login");

    browser.type("#mail-host", "localhost");
    browser.click("#save-mail-server");
    browser.awaitText("#mail-password-wrong", "never used for another server");
    browser.type("#mail-password", PASSWORD);
    browser.click("#save-mail-server");
    browser.awaitTrue("document.getElementById('mail-password').value === ''");
    browser.click("#save-test");
    browser.awaitText("#test-said", "The mail server accepted the test email.");
    assertThat(mail.getReceivedMessages()).hasSize(1);
    look("mail-server");
  }

  private void connectStripe() {
    browser.type("#stripe-key", "pk_test_123");
    browser.click("#save-stripe");
    browser.awaitText("#stripe-key-wrong", "publishable key");
    browser.type("#stripe-key", "sk_test_unknown");
    browser.click("#save-stripe");
    browser.awaitText("#stripe-said", "Stripe does not accept this key.");
    browser.type("#stripe-key", " " + stripe.key() + " ");
    browser.click("#save-stripe");
    browser.awaitText("#stripe-said", "Stripe is connected.");
    assertThat(browser.text("#stripe-state"))
        .contains("Live mode", "no money moves", stripe.account());
    browser.click("[data-do=test-stripe]");
    browser.awaitShown("Stripe accepts the key.");
    browser.click("#pay-online");
    browser.click("#save-online");
    browser.awaitText("#online-said", "Customers can now pay online.");
    look("stripe");
  }

  private void look(String name) {
    Workers.look(browser, name);
    browser.resize(new Dimension(Browser.TABLET.getWidth(), 1400));
    browser.run("scrollTo(0, 0)");
    browser.picture(name);
    browser.resize(Browser.PHONE);
  }
}
