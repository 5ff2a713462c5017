package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.standin.Ledger;
import grapevine.standin.Payment;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Tests online payment, using the fake Stripe server's checkout page and Stripe's real client
 * library.
 */
class PayOnlineTest {
  /** The next refund reaches the cluster, and its answer is lost after {@code window.delay}. */
  private static final String LOSE_ANSWER =
      """
      const real = fetch;
      window.refunds = 0;
      window.fetch = async (url, options) => {
        const answer = await real(url, options);
        if (url.endsWith('/refunds') && window.refunds++ === 0) {
          await window.delay;
          throw new TypeError('lost');
        }
        return answer;
      };
      """;

  /** The page waits for word of a payment until the test calls {@code losePatience()}. */
  private static final String HOLD_PATIENCE =
      "{ const set = setTimeout; setTimeout = (work, millis) => millis === %d ? (window.losePatience = work, 0) : set(work, millis); }"
          .formatted(Customer.PAYING_MILLIS);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1).withStripe();

  private final String home = cluster.frontEnd(1);
  private final Ledger ledger = cluster.stripe().ledger();
  @AutoClose private final Browser customer = Browser.openFull(Browser.PHONE);
  @AutoClose private final Browser worker = Browser.open(Browser.DESK);

  @BeforeAll
  static void open() {
    Workers.putAsOperator(cluster.frontEnd(1) + "/v1/settings", "{\"onlinePayments\":true}");
    Workers.owner(cluster.frontEnd(1), "Olga");
    Workers.account(cluster.frontEnd(1), "Cora", "COURIER");
    Workers.account(cluster.frontEnd(1), "Boss", "OPERATOR");
  }

  @Test
  @Tag("journey")
  void the_money_is_held_then_taken_for_what_is_left_and_then_partly_refunded() {
    openBoard();
    String order = goToPay();
    long heldPence = ledger.payment(order).terms().pence();
    goBackWithoutPaying(order);
    customer.click("#pay-now");
    pay();
    customer.awaitText("#how-to-pay", pounds(heldPence) + " is held on your card");
    worker.awaitText(Workers.card(order), "PAID");
    look(worker, "board");

    long takenPence = shortenAndCook(order);
    assertThat(takenPence).isLessThan(heldPence);
    assertThat(ledger.payment(order).capturedPence()).isEqualTo(takenPence);
    deliver(order);
    refundOnceDespiteALostAnswer(order);
    failAndRepay(order);

    customer.click("a[href='#/orders']");
    customer.awaitText(".standing", pounds(takenPence) + " paid online \u00b7 \u00a30.60 refunded");
    customer.click(".receipt-link");
    customer.awaitShown(pounds(takenPence));
    assertThat(customer.url()).endsWith("/receipt#" + order);
    failRefundBeforeItIsConfirmed(order);
    assertThat(customer.complaints()).isEmpty();
    assertThat(worker.complaints()).isEmpty();
  }

  /** This marketplace offers no method that charges at once, so the order is made up. */
  @Test
  void a_customer_who_was_charged_at_once_learns_when_a_removed_dish_is_refunded() {
    Customer.fillBasket(customer, home);

    assertThat(statusOfChargedOrder("ACCEPTED", 1535)).endsWith("when your food is ready.");
    assertThat(statusOfChargedOrder("ACCEPTED", 1260)).isEqualTo("Paid online: \u00a315.35.");
    assertThat(statusOfChargedOrder("READY", 1535)).isEqualTo("Paid online: \u00a315.35.");
  }

  @Test
  void a_hold_that_lapses_is_told_to_kitchen_and_customer_and_outdates_the_ticket() {
    openBoard();
    String order = goToPay();
    pay();
    worker.click(Workers.press(order, "open"));
    assertThat(print(order)).contains("PAID").doesNotContainIgnoringCase("to pay");
    worker.click(Workers.pressOpened(order, "close"));
    assertThat(worker.isShown("#no-longer-paid, .outdated")).isFalse();

    String sum = pounds(ledger.lapse(order).terms().pence());
    customer.awaitText("#how-to-pay", "Pay at the door instead: " + sum);
    worker.awaitText(Workers.card(order), "NO LONGER PAID: " + sum + " to pay");
    worker.awaitText(Workers.card(order), "is out of date");
    worker.awaitText("#no-longer-paid", worker.text(Workers.press(order, "open")));
    look(worker, "lapsed");
    worker.click(Workers.press(order, "open"));
    assertThat(print(order)).contains("NO LONGER PAID: " + sum + " to pay");
    worker.click(Workers.pressOpened(order, "close"));
    worker.awaitGone(".outdated");
  }

  @Test
  void an_operator_corrects_a_completed_order_and_the_money_follows() {
    String order = goToPay();
    pay();
    String[] owner = Workers.session(home, "Olga");
    List.of("accept", "prepare", "ready", "hand-over", "pick-up", "deliver")
        .forEach(step -> Workers.move(home, order, step, owner));
    customer.awaitText("#how-to-pay", "Paid online");
    String number = Workers.seen(home, order, owner).path("number").asText();
    Workers.logIn(worker, home + "/office", "Boss");
    worker.type("#q", number, Keys.ENTER);
    String card = "[data-id='" + order + "'] ";
    worker.click(card + "[data-do=shorten]");
    worker.type(card + "[data-left]", "1");
    worker.type("#short-" + order + "-why", "It was not in the bag");
    look(worker, "office");
    worker.press(Keys.ENTER);
    customer.awaitText(".refunds", "sent back by Stripe");
    worker.awaitGone(card + "[data-left]");
    worker.click(card + "[data-do^=cancel]");
    worker.type("#cancel-" + order + "-why", "The wrong house", Keys.ENTER);

    worker.awaitText(card, "Cancelled: The wrong house");
    customer.awaitText(".refunds li:nth-child(2)", "sent back by Stripe");
    Payment payment = ledger.payment(order);
    assertThat(payment.refundedPence()).isEqualTo(payment.capturedPence());
    assertThat(worker.complaints()).isEmpty();
  }

  @Test
  void a_tip_in_cash_hides_neither_the_online_payment_nor_its_automatic_refund() {
    String order = goToPay();
    pay();
    String[] owner = Workers.session(home, "Olga");
    List.of("accept", "prepare", "ready", "hand-over", "pick-up")
        .forEach(step -> Workers.move(home, order, step, owner));
    customer.awaitText("#how-to-pay", "Paid online");

    String tip = "{\"payments\":[{\"method\":\"CASH\",\"pence\":200}],\"tipPence\":200}";
    Workers.move(home, order, "deliver", tip, owner);

    String charged = pounds(ledger.payment(order).capturedPence());
    String paid = "You paid " + charged + " online, and \u00a32.00 in person";
    customer.awaitText("#how-to-pay", paid);

    Workers.logIn(worker, home + "/office", "Boss");
    worker.type("#q", Workers.seen(home, order, owner).path("number").asText(), Keys.ENTER);
    String card = "[data-id='" + order + "'] ";
    worker.click(card + "[data-do=shorten]");
    worker.awaitText(card + "form.reason", "Stripe may refund the overpayment automatically");
    worker.type(card + "[data-left]", "1");
    worker.type("#short-" + order + "-why", "It was not in the bag", Keys.ENTER);

    customer.awaitText(".refunds", "sent back by Stripe");
    assertThat(customer.text("#how-to-pay")).startsWith(paid);
    worker.driver().navigate().refresh();
    worker.awaitText(card + ".refunds", "sent back by Stripe");
    assertThat(worker.text(card + ".due")).startsWith("Paid " + charged + " online + ");
  }

  @Test
  void a_return_without_a_payment_offers_the_ways_to_pay_only_after_the_check() {
    String order = goToPay();
    String back = ledger.payment(order).terms().cancelUrl();
    customer.beforePages(HOLD_PATIENCE);
    customer.visit(back);
    customer.awaitText("#awaiting", "Checking your payment");
    customer.awaitTrue("document.querySelector('[data-door]') !== null");
    assertThat(customer.isShown("#pay-now, [data-door]")).isFalse();
    customer.awaitText("#awaiting", "Was your card declined?");
    assertThat(customer.property("#pay-again", "href")).endsWith(ledger.payment(order).sessionId());

    customer.run("losePatience()");
    customer.find("#pay-now.main");
    customer.awaitText("#not-received", "If your card was declined");
    customer.find("[data-door=CASH]");

    worker.visit(back);
    worker.awaitText("h1", "This order was placed elsewhere");
    worker.awaitText("main", "cannot show this order or its payment status");
  }

  @Test
  void a_dish_that_is_taken_off_is_set_apart_for_the_packer_and_still_told_when_ready() {
    openBoard();
    Customer.fillBasket(customer, home);
    customer.click("//li[@class='dish']//button[.='Add']");
    Customer.toCheckout(customer);
    Customer.sayWhere(customer);
    customer.click("input[value=CASH]");
    customer.click("#tip-200");
    customer.awaitText(".quote", "Tip");
    assertThat(customer.text(".quote")).doesNotContain("Was ");
    customer.click("#place");
    String order = Customer.placed(customer);

    worker.click(Workers.press(order, "accept"));
    worker.click(Workers.press(order, "open"));
    worker.click(Workers.pressOpened(order, "shorten"));
    worker.type("[data-left='1']", "0");
    worker.type("#short-" + order + "-why", "None left, sorry", Keys.ENTER);
    String apart = "Removed, do not pack: ";
    worker.awaitText("[data-opened]", apart);
    assertThat(worker.text("[data-opened]")).doesNotContain("0 \u00d7");
    assertThat(print(order)).contains(apart).doesNotContain("0 \u00d7");
    worker.click(Workers.pressOpened(order, "close"));
    worker.awaitText(Workers.card(order), apart);
    assertThat(worker.text(Workers.card(order) + " .what")).containsOnlyOnce("\u00d7");
    look(worker, "taken-off");

    String[] owner = Workers.session(home, "Olga");
    List.of("prepare", "ready").forEach(step -> Workers.move(home, order, step, owner));
    customer.awaitText("[aria-current=step]", "Ready");
    customer.awaitText("#shortened", "has removed items from your order: None left, sorry");
    assertThat(customer.text("aside")).contains("Removed: ").doesNotContain("0 \u00d7");
    customer.click("a[href='#/orders']");
    assertThat(customer.text("#orders")).doesNotContain("0 \u00d7");
  }

  private void openBoard() {
    Workers.logIn(worker, home + "/kitchen", "Olga");
    worker.click("#restaurants a");
    worker.awaitText("#live", "Live");
  }

  /** Orders at least two of one dish, and returns the order's id when Stripe's page is open. */
  private String goToPay() {
    Customer.fillBasket(customer, home);
    Customer.toCheckout(customer);
    Customer.sayWhere(customer);
    customer.click("input[value=ONLINE]");
    customer.awaitText(
        "#how-to-pay", "a hold on your card now, and charge it when your food is ready");
    customer.awaitText("#paying", "Pay online");

    customer.picture("pay-checkout");
    customer.stopTimers(Customer.PAYING_MILLIS);
    customer.click("#place");
    customer.awaitText("header", "stand-in for Stripe");
    String page = customer.url();
    return ledger.payment(page.substring(page.lastIndexOf('/') + 1)).orderId();
  }

  private void goBackWithoutPaying(String order) {
    customer.driver().navigate().back();
    customer.awaitText("#awaiting", "This order has not been sent to the restaurant yet");
    assertThat(customer.text("#awaiting"))
        .containsPattern("Pay by \\d\\d:\\d\\d or it will expire");
    look(customer, "waiting");
    assertThat(customer.url()).endsWith("/#/order/" + order);
    String board = home + "/v1/restaurants/" + Customer.RESTAURANT + "/orders?status=all";
    assertThat(Customer.send("GET", board, "", Workers.session(home, "Olga")).toString())
        .doesNotContain(order);
    assertThat(worker.count(Workers.card(order))).isZero();
  }

  private void pay() {
    // The page is left at once, so the check of Browser.click could not be read.
    customer.find("button[value=accepted]").click();
    Customer.placed(customer);
  }

  private long shortenAndCook(String order) {
    worker.click(Workers.press(order, "accept"));
    worker.click(Workers.press(order, "open"));
    worker.click(Workers.pressOpened(order, "shorten"));
    worker.type("[data-left]", "1");
    worker.type("#short-" + order + "-why", "Only one is left", Keys.ENTER);
    worker.awaitText("[data-opened]", "(was ");
    long pence =
        Workers.seen(home, order, Workers.session(home, "Olga")).path("totalPence").asLong();
    customer.awaitText(
        "#how-to-pay", "Only " + pounds(pence) + " will be charged when your food is ready");
    worker.click(Workers.pressOpened(order, "prepare"));
    worker.click(Workers.pressOpened(order, "ready"));
    customer.awaitText("#how-to-pay", "Paid online: " + pounds(pence));
    return pence;
  }

  private void deliver(String order) {
    try (Browser courier = Browser.open(Browser.PHONE)) {
      Workers.logIn(courier, home + "/courier", "Cora");
      courier.awaitText("#free " + Workers.card(order), "PAID");
      courier.click(Workers.press(order, "claim"));
      courier.awaitText("#mine " + Workers.card(order), "PAID");
      courier.click(Workers.press(order, "pick-up"));
      courier.picture("pay-courier");
      courier.click(Workers.press(order, "deliver"));
      courier.awaitText("#said", "Delivered");
    }
  }

  private void refundOnceDespiteALostAnswer(String order) {
    worker.click(Workers.pressOpened(order, "close"));
    Workers.open(worker, "Orders", "History");
    worker.type("#find", "Ada King", Keys.ENTER);
    worker.click(Workers.press(order, "open"));
    worker.click(Workers.pressOpened(order, "refund"));
    worker.type("[data-refund=amount]", "\u00a3600");
    worker.type("[data-refund=reason]", "Cold <b>chips", Keys.ENTER);
    worker.awaitText(".refunding", "At most");
    worker.type("[data-refund=amount]", "60p");
    look(worker, "refund");
    worker.run(LOSE_ANSWER);
    worker.run(
        "const press = document.querySelector('[data-do=send-refund]'); press.click(); press.click()");

    worker.awaitText(".refunds", "Refund of \u00a30.60: sent back by Stripe");
    worker.awaitGone("[data-refund=amount]");
    customer.awaitText(".refunds", "Cold <b>chips");
    assertThat((Long) worker.run("return refunds")).isGreaterThan(1);
    assertThat(worker.count(".refunds li")).isOne();
    assertThat(ledger.payment(order).refundedPence()).isEqualTo(60);
  }

  private void failAndRepay(String order) {
    worker.awaitText("[data-refund=to-do]", "Stripe sends \u00a30.60");
    ledger.failRefund(order);
    customer.awaitText("#owed", "The restaurant owes you \u00a30.60");
    look(customer, "owed");
    worker.awaitText(".money-trouble", "owes the customer \u00a30.60");
    worker.awaitGone("[data-refund=to-do]");
    worker.click(Workers.pressOpened(order, "repaid"));
    look(worker, "repaid");
    worker.click("#repaid-other");
    worker.awaitText(".refunds", "refunded directly by the restaurant");
    customer.awaitText(".refunds", "refunded directly by the restaurant");
    assertThat(customer.isShown("#owed")).isFalse();
  }

  private void failRefundBeforeItIsConfirmed(String order) {
    worker.click(Workers.pressOpened(order, "refund"));
    worker.type("[data-refund=amount]", "70p");
    worker.run("refunds = 0; window.delay = new Promise(end => (window.endDelay = end))");
    worker.type("[data-refund=reason]", "Late", Keys.ENTER);
    worker.awaitText(".refunds", "Refund of \u00a30.70: sent back by Stripe");
    ledger.failRefund(order);
    worker.awaitText(".money-trouble", "owes the customer \u00a30.70");

    worker.run("endDelay()");

    worker.awaitGone("[data-refund=amount]");
    assertThat(worker.count("[data-refund=to-do]")).isZero();
  }

  private String statusOfChargedOrder(String status, int refundablePence) {
    return (String)
        customer.run(
            """
            const [status, refundablePence] = arguments;
            const payment = {method: 'ONLINE', online: 'TAKEN', onlinePence: 1535, takenPence: 1535};
            const order = {status, payment, totalPence: 1260, toCollectPence: 0, balance: {refundablePence}};
            // The page's bundle has this policy already, and a second copy of its module would fail.
            trustedTypes.createPolicy = () => null;
            return import('/assets/payments/payment-status.js').then(it => it.paymentStatus(order)[0].textContent);
            """,
            status,
            refundablePence);
  }

  private String print(String order) {
    return Workers.printed(worker, Workers.pressOpened(order, "print-bag"));
  }

  static String pounds(long pence) {
    return String.format(Locale.ROOT, "\u00a3%d.%02d", pence / 100, pence % 100);
  }

  private static void look(Browser browser, String view) {
    Workers.look(browser, view);
    browser.picture("pay-" + view);
  }
}
