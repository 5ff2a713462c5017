package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An operator turns email on, and customers follow the links in the emails that they receive. */
class MailPageTest {
  @TempDir static Path folder;

  private static final List<Mail> mails = new CopyOnWriteArrayList<>();

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1)
          .withMail(
              member ->
                  mail -> {
                    mails.add(mail);
                    return MailSender.Outcome.TAKEN;
                  });

  private final String home = cluster.frontEnd(1);
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void mail_is_switched_on_and_its_links_show_an_order_stop_mails_and_reset_a_password() {
    browser.visit(home + "/#/account");
    browser.click("[data-do=forgotten]");
    browser.awaitText("dialog", "Ask the site operator");
    assertThat(browser.text("dialog")).contains("grapevine serve --reset-password");
    switchOn();
    orderAsGuest();
    confirmAndReset();
    assertThat(browser.complaints()).isEmpty();
    changeAddressAtCheckout();
  }

  /** The checkout does not load the login, and must still be able to ask for the password. */
  private void changeAddressAtCheckout() {
    toAnotherDevice();
    Workers.account(home, "Bea", "CUSTOMER");
    browser.visit(home + "/#/account");
    browser.type("[name=name]", "Bea");
    browser.type("[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Log in']");
    browser.awaitText("#account-link", "Bea");
    cluster.setTimeOfDay(cluster.clock().instant().plus(Duration.ofMinutes(11)));
    browser.keepTimeWith(cluster.clock());
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.type("#email", "bea@example.org");
    browser.click("#place");
    browser.type("#password-again", Workers.PASSWORD);
    browser.picture("password-at-checkout");
    browser.click("#confirm-password");
    link("bea@example.org", "/mail#/order/");
  }

  private void switchOn() {
    Workers.account(home, "Boss", "OPERATOR");
    Workers.putAsOperator(home + "/v1/settings", "{\"publicUrl\":\"" + home + "\"}");
    Workers.logIn(browser, home + "/office", "Boss");
    browser.visit(home + "/office#/mail");
    browser.type("#mail-from", "Orders@shop.example");
    browser.click("#save-mail");
    browser.awaitText("#mail-said", "Email is on.");
    browser.type("#test-to", "boss@example.org");
    browser.click("#save-test");
    browser.awaitText("#test-said", "The mail server accepted the test email.");
    Workers.look(browser, "the office's mail");
    browser.picture("mail-office");
    toAnotherDevice();
  }

  private void orderAsGuest() {
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.type("#email", "Ada <ADA@example.org>");
    browser.click("#place");
    String order = Customer.placed(browser);
    browser.visit(link("ada@example.org", "/mail#/order/"));
    browser.awaitText("#cancel", "Cancel order");
    signUp();
    toAnotherDevice();

    browser.visit(link("ada@example.org", "/mail#/order/"));
    browser.awaitText("#news", "at the door");
    assertThat(browser.text("main")).contains("Total").doesNotContain("North Road");
    assertThat(browser.text(".steps [aria-current]")).isEqualTo("Placed");
    assertThat(browser.text("h1")).endsWith(" at " + browser.text(".bar .name"));
    Workers.look(browser, "the order behind a mail's link");
    browser.picture("mail-order");
    readCreditNote(order);

    browser.visit(link("ada@example.org", "/mail#/stop/"));
    browser.click("#stop");
    browser.awaitText("#said", "You are unsubscribed.");
  }

  private void readCreditNote(String order) {
    Workers.owner(home, "Olga");
    Workers.employ(home, "Dev", "DRIVER");
    String[] owner = Workers.session(home, "Olga");
    String[] driver = Workers.session(home, "Dev");
    List.of("accept", "prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    List.of("claim", "pick-up", "deliver").forEach(step -> Workers.move(home, order, step, driver));
    Customer.post(
        home + "/v1/orders/" + order + "/refunds", "{\"pence\":300,\"reason\":\"Cold\"}", owner);

    browser.run("location.reload()");
    browser.click("#credit-notes button");
    browser.awaitText("#sums", "Total credited \u00a33.00");
    browser.click("//button[.='View receipt']");
    browser.awaitText("#credit-notes", "-C1");
  }

  private void signUp() {
    browser.visit(home + "/#/account");
    await()
        .until(
            () -> browser.run("return document.getElementById('sign-up-email')?.value"),
            "ada@example.org"::equals);
    browser.type("[name=name]", "ada@example.org");
    browser.type("[name=password]", Workers.PASSWORD);
    browser.click("//button[.='Log in']");
    browser.awaitText(".login", "only after you have confirmed it");
    browser.type("[name=name]", "Ada");
    browser.type("#sign-up-email", "ada.example.org");
    browser.click("//button[.='Sign up']");
    browser.awaitText(".login", "has an @");
    assertThat(browser.complaints())
        .allMatch(line -> line.matches(".*/v1/(sessions|email) .* 40[01] .*"));
    browser.type("#sign-up-email", "ada@example.org");
    browser.click("//button[.='Sign up']");
    browser.awaitText("#unconfirmed", "Open the link we sent to ada@example.org");
    assertThat(link("ada@example.org", "/mail#/confirm-account/")).isNotEmpty();
  }

  private void confirmAndReset() {
    Workers.account(home, "Ann", "CUSTOMER");
    Workers.logIn(browser, home + "/office", "Ann");
    browser.visit(home + "/#/account");
    browser.type("#email", "ada@example.org");
    browser.click("#save-email");
    browser.awaitText("#kept-back", "has unsubscribed from our emails");
    browser.type("#email", "ann@example.org");
    browser.click("#save-email");
    browser.awaitText("#email-panel", "We have sent a link");
    Workers.look(browser, "the account's address");
    browser.picture("mail-account");
    toAnotherDevice();

    browser.visit(link("ann@example.org", "/mail#/confirm-account/"));
    browser.type("#password", Workers.PASSWORD);
    Workers.look(browser, "the confirmation of an address");
    browser.click("#confirm");
    browser.awaitText("main", "Your email address is confirmed.");

    browser.visit(home + "/#/account");
    browser.click("[data-do=forgotten]");
    browser.type("#forgotten-name", "Ann@example.org");
    browser.click("#mail-link");
    browser.awaitText("dialog", "we have sent a link");
    assertThat(browser.text("dialog")).contains("grapevine serve --reset-password");
    browser.picture("forgotten-password");
    browser.visit(link("ann@example.org", "/join#"));
    browser.awaitText("main", "Ann");
  }

  private void toAnotherDevice() {
    browser.visit(home + "/mail");
    browser.clearStorage();
    browser.driver().manage().deleteAllCookies();
  }

  private String link(String to, String path) {
    return await()
        .atMost(Duration.ofSeconds(20))
        .until(
            () ->
                mails.stream()
                    .filter(mail -> mail.to().equals(to))
                    .flatMap(mail -> mail.text().lines())
                    .filter(line -> line.startsWith(home + path))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }
}
