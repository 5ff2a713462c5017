package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Staff put their mistakes right on a tablet. */
@NullMarked
class CorrectionsPageTest {
  private static final String STOP_THE_CLOCK = "const at = Date.now(); Date.now = () => at";

  @RegisterExtension private static final LyonCluster lyon = new LyonCluster();

  private final LyonShop shop = lyon.shop();
  @AutoClose private final Browser browser = Browser.open(Browser.TABLET);

  @BeforeEach
  void openTheBoard() {
    shop.openBoard(browser, "en", List.of());
  }

  @Test
  void a_move_can_be_undone_and_one_that_waits_survives_a_reload() {
    String order = shop.order("COLLECTION", "Reine");
    browser.run(STOP_THE_CLOCK);
    browser.click(Workers.press(order, "accept"), Workers.press(order, "prepare"));
    browser.find(Workers.card(order) + "[data-status=ACCEPTED]");
    look("undo");
    browser.click(Workers.press(order, "undo"));
    assertThat(shop.seen(order).path("status").asText()).isEqualTo("ACCEPTED");

    browser.click(Workers.press(order, "prepare"));
    // A move waits once it is on the disk. Only then does the page show it, and offer to undo it.
    browser.find(Workers.press(order, "undo"));
    browser.run("location.reload()");
    browser.find(Workers.card(order) + "[data-status=PREPARING]");
  }

  @Test
  void a_caller_adds_a_dessert_moves_house_and_pays_in_two_parts() {
    String order = shop.order("DELIVERY", "Reine", "Margherita");
    shop.work(order, "accept");
    browser.find(Workers.card(order) + "[data-status=ACCEPTED]");
    browser.click(
        Workers.press(order, "open"),
        Workers.pressOpened(order, "add-dishes"),
        shop.tile("Tiramisu"));
    look("add-dishes");
    browser.click("#amend-dishes");
    browser.awaitText("[data-opened]", "Added: 1 × Tiramisu");
    browser.click(Workers.pressOpened(order, "change-details"), "#amend-details");
    assertThat(shop.seen(order).path("amendments")).as("nothing was retyped").hasSize(1);
    browser.click(Workers.pressOpened(order, "change-details"));
    browser.type("#amend-line1", "9 rue Vendôme");
    look("details");
    browser.click("#amend-details");
    browser.awaitText("[data-opened]", "New details: Elodie Martin, 9 rue Vendôme");
    browser.click(Workers.pressOpened(order, "close"));
    browser.awaitText(Workers.card(order), "Added: 1 × Tiramisu");
    look("amended");

    shop.work(order, "prepare", "ready", "hand-over", "pick-up");
    browser.click(Workers.press(order, "deliver"), "#paid-both");
    browser.type("#cash-part", "10");
    look("two-parts");
    browser.click("#both-paid");
    browser.awaitGone(Workers.card(order));
    assertThat(shop.seen(order).path("payments").findValuesAsText("pence"))
        .containsExactly("1000", "1600");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_owner_sees_a_voided_sale_and_the_cash_that_was_paid_out() {
    browser.click(
        "#tabs a[href^='#/new/']", shop.tile("Kebab"), "#handed-over", "#pay-card", "dialog .main");
    String wrong = Workers.placed(browser);
    look("sold");
    browser.click("#undo-sale");
    browser.find("#undone");
    assertThat(shop.seen(wrong).path("status").asText()).isEqualTo("CANCELLED");
    browser.awaitText("#to-pay", "7");

    browser.click("#move-cash");
    browser.type("#moved", "3");
    browser.type("#moved-why", "Lemons");
    browser.click("#save-till");
    browser.awaitGone("dialog");
    Workers.open(browser, "Money");
    browser.click("#till-log summary");
    browser.awaitText("#till-log", "Lemons");
    browser.awaitText("#till-log", "Karim · Undone at once");
    browser.run("document.querySelector('#till-log').scrollIntoView()");
    look("till");
  }

  @Test
  void a_finished_sale_gets_its_real_payment_and_is_then_voided() {
    browser.click(
        "#tabs a[href^='#/new/']",
        shop.tile("Frites"),
        "#handed-over",
        "#pay-card",
        "dialog .main");
    String sale = Workers.placed(browser);
    // The counter shows a sale before it has arrived, and the history is read only once.
    shop.seen(sale);
    Workers.open(browser, "Orders", "History");
    browser.find(Workers.press(sale, "open"));
    look("history");
    browser.click(Workers.press(sale, "open"));
    browser.click(Workers.pressOpened(sale, "correct-payment"), "#paid-other");
    browser.type("#card-taken", "2", Keys.ENTER);
    browser.awaitText("[data-opened]", "NOT PAID: €1.00");
    browser.click(Workers.pressOpened(sale, "correct-payment"), "#paid-cash");
    browser.awaitText("[data-opened]", "Paid €3.00, cash");
    assertThat(shop.seen(sale).at("/payments/0/method").asText()).isEqualTo("CASH");
    browser.click(Workers.pressOpened(sale, "close"));
    browser.awaitText(Workers.card(sale), "Cash");
    browser.click(Workers.press(sale, "start-void"));
    look("void");
    browser.click("[data-void]");
    browser.awaitText("[data-opened]", "Cancelled");
    assertThat(shop.seen(sale).path("payments")).isEmpty();
  }

  @Test
  void a_cook_is_warned_before_a_void_waits_and_the_owner_is_called_to_decide_it() {
    String completed = shop.sell("Reine", "CASH");
    shop.work(completed, "prepare", "ready", "collect");
    String open = shop.sell("Reine", "CASH");
    Workers.employ(shop.home, shop.id, "Noor", "COOK");
    try (Browser cook = Browser.open(Browser.TABLET)) {
      cook.keepTimeWith(lyon.cluster().clock());
      cook.readIn("en");
      Workers.logIn(cook, shop.home + "/kitchen", "Noor");
      cook.visit(shop.home + "/kitchen#/ledger/" + shop.id);
      cook.click(Workers.press(open, "open"));
      for (String form : List.of("shorten", "cancel-" + open)) {
        cook.click(Workers.pressOpened(open, form));
        cook.awaitText(".reason:not([hidden]) .manager-decides", "Give no money back");
        cook.click(".reason:not([hidden]) .actions .quiet");
      }
      cook.click(Workers.pressOpened(open, "cancel-" + open), "[data-reason]");
      cook.awaitText(".money-trouble", "Only a manager can give it back");
      cook.click(Workers.pressOpened(open, "close"), Workers.press(completed, "start-void"));
      cook.awaitText(".reason:not([hidden]) .manager-decides", "Give no money back");
      cook.click("[data-void]");
      cook.awaitText(".money-trouble", "This sale still counts");
      assertThat(cook.count(Workers.pressOpened(completed, "void"))).isZero();
      cook.click(Workers.pressOpened(completed, "close"));
      cook.awaitText(Workers.card(completed), "but the sale counts");
    }

    browser.keepTimeWith(lyon.cluster().clock());
    browser.run("location.reload()");
    Workers.awaitStatus(browser, "#voids-waiting", "Voids to decide under Money: 2.");
    browser.click("#all-statuses", "#voids-waiting a");
    String entry = "//*[@id='to-check']//li[contains(., '%s')]";
    String refused = entry.formatted(shop.seen(open).path("number").asText());
    String allowed = entry.formatted(shop.seen(completed).path("number").asText());
    browser.click(refused + "//*[@data-settle='SALE_STANDS']");
    browser.awaitText("#to-check", "a manager has refused its void");
    browser.click(allowed + "//*[@data-settle='VOIDED']");
    browser.awaitText("#to-check", "a manager has allowed its void");
    assertThat(browser.text(allowed)).containsOnlyOnce("Entered by mistake");
    Workers.awaitNoStatus(browser, "#voids-waiting");
  }

  @Test
  void an_order_that_is_opened_from_the_history_is_up_to_date() {
    String order = shop.order("COLLECTION", "Reine");
    shop.work(order, "accept", "prepare", "ready");
    Workers.open(browser, "Orders", "History");
    browser.find(Workers.press(order, "open"));
    shop.work(order, "collect");

    browser.click(Workers.press(order, "open"));

    browser.find(Workers.pressOpened(order, "correct-payment"));
  }

  @Test
  void a_part_of_the_tip_is_refunded_by_itself() {
    String order = shop.order("COLLECTION", "Reine");
    shop.work(order, "accept", "prepare", "ready");
    shop.command(
        order, "collect", "{'payments':[{'method':'CARD_AT_DOOR','pence':2945}],'tipPence':2000}");
    Workers.open(browser, "Orders", "History");
    browser.click(Workers.press(order, "start-refund"));
    browser.type("[data-refund=tip]", "18");
    browser.awaitText("[data-refund=quote]", "€18.00 by card");
    look("refund-tip");
    browser.type("[data-refund=reason]", "Mistyped", Keys.ENTER);
    browser.click(".refunds .credit-note-link");

    browser.awaitText("#sums", "Tip €18.00");
    look("tip-credit-note");
  }

  @Test
  void a_refund_says_how_the_money_goes_back_and_asks_again_if_another_came_first() {
    String order = shop.order("COLLECTION", "Reine");
    shop.work(order, "accept", "prepare", "ready");
    shop.command(
        order,
        "collect",
        "{'payments':[{'method':'CASH','pence':200},{'method':'CARD_AT_DOOR','pence':745}]}");
    Workers.open(browser, "Orders", "History");
    browser.click(Workers.press(order, "start-refund"));
    browser.type("[data-refund=amount]", "5");
    browser.awaitText("[data-refund=quote]", "€2.00 in cash + €3.00 by card");
    look("refund");

    shop.command(order, "refunds", "{'pence':100,'reason':'Late'}");
    browser.type("[data-refund=reason]", "Cold", Keys.ENTER);
    browser.awaitText(".refunding", "This order has just changed");
    browser.awaitText("[data-refund=quote]", "€1.00 in cash + €4.00 by card");
    look("refund-changed");
    browser.click("[data-refund=method] option[value=CASH]");
    browser.awaitText("[data-refund=quote]", "gets back €5.00 in cash.");
    browser.click("[data-do=send-refund]");

    browser.awaitText("[data-refund=to-do]", "Give the customer €5.00 in cash.");
    browser.find(".refunds li:nth-child(3) .credit-note-link");
    look("refunded");
    assertThat(shop.seen(order).at("/balance/refundedPence").asLong()).isEqualTo(600);
    assertThat(shop.seen(order).at("/payment/refunds").findValuesAsText("method"))
        .containsOnly("CASH");
  }

  @Test
  void a_payment_is_not_corrected_on_an_order_that_has_changed_under_the_question() {
    String sale = shop.sell("Kebab", "CARD_AT_DOOR");
    browser.click(Workers.press(sale, "open"), Workers.pressOpened(sale, "correct-payment"));
    browser.find("#paid-cash");
    shop.addTo(sale, "Frites");

    browser.click("#paid-cash");

    browser.awaitText("[data-opened]", "This order has just changed");
    browser.awaitText("[data-opened]", "Still to pay: €3.00");
    assertThat(shop.seen(sale).path("payments").findValuesAsText("method"))
        .containsExactly("CARD_AT_DOOR");
  }

  @Test
  void a_ready_collection_loses_a_dish_becomes_a_delivery_and_gets_the_fee_of_another_district() {
    shop.at(
        "PUT",
        "/terms",
        "{'minimumOrderPence':1500,'bands':[{'minimumAmountPence':1500,'feePence':250}],"
            + "'districts':[{'outcodes':['69008'],'feePence':400,'minimumOrderPence':1500}]}");
    String order = shop.order("COLLECTION", "Frites", "Reine", "Margherita");
    shop.work(order, "accept", "prepare", "ready");
    browser.find(Workers.card(order) + "[data-status=READY]");
    browser.click(Workers.press(order, "open"), Workers.pressOpened(order, "shorten"));
    browser.type("[data-left='0']", "0", Keys.ENTER);
    browser.awaitText("[data-opened]", "Removed, do not pack: Frites");

    browser.click(
        Workers.pressOpened(order, "change-details"), "#amend-service option[value=DELIVERY]");
    browser.type("#amend-line1", "9 rue Vendôme");
    browser.type("#amend-postcode", "69003", Keys.TAB);
    browser.awaitText("#amend-fee", "The delivery fee of €2.50 will be added.");
    browser.awaitText("#amend-method", "Card at the door");
    browser.click("#amend-details");
    browser.awaitText("#opened", "Delivery");

    browser.click(Workers.pressOpened(order, "change-details"));
    browser.type("#amend-postcode", "69008", Keys.ENTER);
    browser.awaitText("#amend-fee", "fee of €4.00 instead of €2.50");
    browser.awaitText("#amend-fee", "Not saved yet");
    look("new-fee");
    browser.click("#amend-new-fee", "#amend-details");
    browser.awaitText("[data-opened]", "New delivery fee: €4.00");

    browser.click(
        Workers.pressOpened(order, "change-details"), "#amend-service option[value=COLLECTION]");
    browser.click("#amend-details");
    browser.awaitText("[data-opened]", "Now for collection");
    assertThat(shop.seen(order).path("deliveryFeePence").asLong()).isZero();
  }

  private void look(String view) {
    browser.picture("corrections-" + view);
    Workers.look(browser, view);
  }
}
