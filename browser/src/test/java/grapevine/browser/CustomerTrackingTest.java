package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What customers see after they have placed an order. */
class CustomerTrackingTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  private static Kitchen kitchen;
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);
  private final String home = cluster.frontEnd(1);

  @BeforeAll
  static void openKitchen() {
    kitchen = Kitchen.open(cluster.frontEnd(2));
  }

  @Test
  void the_page_follows_the_order_until_it_is_reviewed() {
    browser.hurry("setInterval", Workers.TALK_MILLIS);
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    browser.click("input[value=COLLECTION]");
    browser.awaitGone("#deliver-line1");
    browser.type("#deliver-name", "Ada King");
    browser.awaitText("#place", "Order and pay");
    browser.click("#place");
    String order = Customer.placed(browser);
    browser.awaitText("main", Customer.CHOICES);
    browser.run("window.sameLoad = true");
    browser.click("details summary");
    kitchen.does("accept", order);
    browser.awaitText("#status", "Accepted");
    assertThat(browser.isShown("#cancel")).isTrue();
    kitchen.writes("Which sauce?", order);
    browser.awaitText(".talk", "Which sauce?");
    browser.type("#message", "All of them");
    browser.click("#send");
    browser.awaitText(".talk .mine", "All of them");
    kitchen.does("prepare", order);
    browser.awaitText("#status", "Being prepared");
    // The history was opened before, and must still be open.
    browser.awaitText("details[open]", "Being prepared");
    browser.picture("followed-desk");
    browser.awaitGone("#cancel");
    kitchen.does("ready", order);
    kitchen.does("collect", order);
    browser.awaitText("#status", "Completed");
    assertThat(browser.run("return window.sameLoad")).isEqualTo(true);
    review();
    assertThat(browser.complaints()).isEmpty();
  }

  private void review() {
    sendReview();
    browser.awaitText("#review-said", "Thank you");
    browser.run("location.reload()");
    browser.awaitText("#own-review", "a guest");
    browser.click("#remove-review", "//dialog//button[.='Remove']");
    browser.awaitText("#review-said", "removed");
    sendReview();
    browser.click("#change-review");
    browser.type("#review-name", "Ada K.");
    browser.picture("review-form");
    browser.click("#review");
    browser.awaitText("#own-review", "Ada K.");
    browser.picture("own-review");
    assertThat(browser.barriers()).isEmpty();
    browser.visit(home + "/#/menu/" + Customer.RESTAURANT);
    browser.awaitShown("Still warm");
  }

  private void sendReview() {
    browser.click("input[name=stars][value='4']");
    browser.type("#review-text", "Still warm");
    browser.click("#review");
  }

  @Test
  void two_browsers_at_two_front_ends_see_one_account() {
    signUp("Ann");
    String order = Customer.order(browser, home);
    try (Browser other = Browser.open(Browser.PHONE)) {
      other.visit(cluster.frontEnd(2) + "/#/account");
      other.type("input[name=name]", "ann");
      other.type("input[name=password]", "correct horse");
      other.click("button[type=submit]");
      other.awaitText("#account-link", "Ann");
      other.click("#orders a[href*='" + order + "']");
      other.awaitText("#status", "Placed");
      kitchen.does("accept", order);
      other.awaitText("#status", "Accepted");
      browser.awaitText("#status", "Accepted");
      other.click("#cancel");
      other.click("//dialog//button[.='Cancel order']");
      other.awaitText("#status", "Cancelled");
    }
    browser.awaitText("#status", "Cancelled");
  }

  /** A page of messages always has fifty, so its size does not show that there is a new one. */
  @Test
  void the_message_after_the_fiftieth_is_shown_too() {
    browser.hurry("setInterval", Workers.TALK_MILLIS);
    String order = Customer.order(browser, home);
    for (int i = 1; i <= 50; i++) {
      kitchen.writes("Number " + i + ".", order);
    }
    browser.awaitText(".talk", "Number 50.");
    kitchen.writes("And one more.", order);
    browser.awaitText(".talk", "And one more.");
  }

  private void signUp(String name) {
    browser.visit(home + "/#/account");
    browser.type("input[name=name]", name);
    browser.type("input[name=password]", "correct horse");
    browser.click("//button[.='Sign up']");
    browser.awaitText("#account-link", name);
  }

  /** Guests who sign up keep their orders. After a logout, this browser no longer shows them. */
  @Test
  void a_guest_signs_up_orders_again_and_leaves() {
    String order = Customer.order(browser, home);
    signUp("Bea");
    browser.find("#orders a[href*='" + order + "']");
    browser.click("//ul[@id='orders']//button");
    browser.awaitText("#place", "Order and pay");
    browser.click("#place");
    browser.awaitText("#status", "Placed");
    browser.visit(home + "/#/orders");
    browser.awaitText("h1", "Your orders");
    assertThat(browser.count("#orders > li")).isEqualTo(2);
    browser.click("#account-link");
    browser.awaitText("h1", "Your account");
    browser.click("//button[.='Log out']");
    browser.awaitText("#account-link", "Log in");
    browser.click("header a[href='#/orders']");
    browser.awaitShown("No orders yet");
  }

  @Test
  void a_favourite_is_kept() {
    browser.visit(home + "/#/restaurants?postcode=DH1+3LE");
    browser.click(".heart");
    browser.find(".heart[aria-pressed=true]");
    browser.click("header a[href='#/favourites']");
    browser.awaitText("h1", "Favourites");
    browser.find(".card");
    assertThat(browser.count(".card")).isEqualTo(1);
  }
}
