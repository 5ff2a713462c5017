package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/**
 * A customer places an order. It is placed exactly once, despite double clicks and lost answers.
 */
class CustomerOrderTest {
  /** From now on, orders arrive but their answers are lost, until the page is reloaded. */
  static final String LOSE_ANSWERS =
      """
      const real = window.fetch;
      window.lost = 0;
      window.fetch = async (url, options) => {
        const answer = await real(url, options);
        if (options?.method === 'POST' && String(url).endsWith('/v1/orders')) {
          window.lost += 1;
          throw new TypeError('lost');
        }
        return answer;
      };
      """;

  /** How long the checkout waits before it repeats an order that got no answer. */
  static final int RETRY_MILLIS = 3_000;

  private static final String IS_PLACING = "return localStorage.getItem('grapevine.placing')";

  /** A malicious name for a restaurant or a dish. */
  private static final String EVIL =
      "<script>window.hacked = 1</script><img src=x onerror='window.hacked = 1'>";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @AutoClose private final Browser browser = Browser.openFull(Browser.DESK);
  private final String home = cluster.frontEnd(1);

  @Test
  void from_the_postcode_to_the_order() {
    browser.visit(home + "/");
    browser.type("#postcode", "dh1 3");
    await("suggestions").until(() -> browser.count("#postcodes option") > 0);
    browser.type("#postcode", "dh1 3le", Keys.ENTER);
    browser.awaitText("h1", "Restaurants near DH1 3LE");
    chooseBurgers();
    browser.click(Customer.CARD_LINK);
    browser.awaitShown("Demo menu");
    chooseADish();
    Customer.addDishes(browser);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
    browser.click("#place");

    Customer.placed(browser);
    browser.awaitText("aside", "Contains");
    assertThat(Customer.orders(browser, home)).isEqualTo(1);
    browser.click("header a[href='#/orders']");
    browser.awaitText("#orders", "Placed");
    await("an empty basket").until(() -> browser.text("#basket-link").equals("Basket"));
    assertThat(browser.complaints()).isEmpty();
  }

  /** The filter is part of the address, so the back button undoes it. */
  private void chooseBurgers() {
    int all = browser.count(".card");
    browser.click("#cuisine-burger");
    await("only burgers").until(() -> browser.count(".card") > 0 && browser.count(".card") < all);
    assertThat(browser.url()).contains("cuisine=burger");
    assertThat(browser.focused().getAttribute("id")).isEqualTo("cuisine-burger");
    browser.driver().navigate().back();
    await("all again").until(() -> browser.count(".card") == all);
    browser.driver().navigate().forward();
    await("burgers again").until(() -> browser.count(".card") < all);
  }

  private void chooseADish() {
    browser.click("//li[@class='dish']//button[.='Choose']");
    browser.find("dialog");
    for (WebElement group : browser.driver().findElements(By.cssSelector("dialog fieldset"))) {
      group.findElement(By.cssSelector("label")).click();
    }
    browser.click("dialog button[type=submit]");
    browser.awaitGone("dialog");
    browser.awaitText(".basket", "Subtotal");
  }

  @Test
  void a_double_click_makes_one_order() {
    readyToPlace();
    new Actions(browser.driver()).doubleClick(browser.find("#place")).perform();

    Customer.placed(browser);
    assertThat(Customer.orders(browser, home)).isEqualTo(1);
  }

  @Test
  void two_clicks_in_one_script_make_one_order() {
    readyToPlace();
    browser.run("const place = document.getElementById('place'); place.click(); place.click();");

    Customer.placed(browser);
    assertThat(Customer.orders(browser, home)).isEqualTo(1);
  }

  @Test
  void a_lost_answer_and_a_reload_make_one_order() {
    browser.hurry("setTimeout", RETRY_MILLIS);
    readyToPlace();
    browser.click("#tip-200");
    browser.awaitText(".quote", "Tip");
    browser.run(LOSE_ANSWERS);
    browser.click("#place");
    browser.awaitText("#said", "We are still confirming your order");
    await("more than one try").until(() -> (Long) browser.run("return window.lost") > 1);
    browser.driver().navigate().refresh();

    Customer.placed(browser);
    assertThat(Customer.orders(browser, home)).isEqualTo(1);
    assertThat(browser.run(IS_PLACING)).isNull();
    // The tip must not be kept for the next order.
    assertThat(browser.run("return localStorage.getItem('grapevine.checkout')")).isNull();
  }

  @Test
  void an_order_without_an_answer_is_shown_first_on_the_next_visit() {
    readyToPlace();
    browser.run(LOSE_ANSWERS);
    browser.click("#place");
    browser.awaitText("#said", "We are still confirming");
    browser.newTab();
    browser.visit(home + "/");

    Customer.placed(browser);
    assertThat(Customer.orders(browser, home)).isEqualTo(1);
  }

  @Test
  void clicks_in_two_tabs_at_once_make_one_order() {
    readyToPlace();
    browser.run("window.second = open('/#/checkout')");
    browser.awaitTrue(
        "second.document.querySelector('#place:enabled')?.textContent.startsWith('Order and pay')");
    browser.run("[second, window].forEach(tab => tab.document.getElementById('place').click())");
    browser.awaitGone("#place");
    await("answered").until(() -> browser.run(IS_PLACING) == null);
    assertThat(Customer.orders(browser, home)).isEqualTo(1);
  }

  @Test
  void a_basket_survives_a_reload_and_is_replaced_only_after_a_question() {
    Customer.fillBasket(browser, home);
    browser.driver().navigate().refresh();
    browser.awaitText(".basket", "Checkout");
    String dish = browser.text(".basket .line");
    browser.visit(home + "/#/menu/dh1-3le-mexican?postcode=DH1+3LE");
    browser.awaitText("h1", "Tin Taco");
    addTheFirst();
    browser.awaitText("dialog", "Your basket has dishes from Stack Yard");
    browser.click("//dialog//button[.='Keep basket']");
    browser.awaitGone("dialog");
    assertThat(browser.text(".basket")).contains("Basket from Stack Yard");
    assertThat(browser.text(".basket .line")).isEqualTo(dish);
  }

  private void addTheFirst() {
    browser.click(".dish > button");
  }

  /** Uses only Tab, Enter and letters. */
  @Test
  void an_order_by_keyboard_alone() {
    browser.visit(home + "/");
    tabTo("#postcode");
    browser.press(Customer.POSTCODE, Keys.ENTER);
    browser.find(".card");
    assertThat(browser.focused().getTagName()).isEqualTo("h1");
    tabTo(Customer.CARD_LINK);
    browser.press(Keys.ENTER);
    browser.awaitShown("Demo menu");
    tabTo("button[aria-label^='Add:']");
    for (int i = 0; i < 6; i++) {
      browser.press(Keys.ENTER);
    }
    browser.awaitText(".basket", "6");
    tabTo("#to-checkout");
    browser.press(Keys.ENTER);
    browser.awaitText("#place", "Order and pay");
    tabTo("#deliver-line1");
    browser.press("1 North Road");
    tabTo("#deliver-name");
    browser.press("Ada King");
    tabTo("#deliver-phone");
    browser.press("0191 496 0000");
    tabTo("#place");
    browser.press(Keys.ENTER);

    Customer.placed(browser);
    assertThat(browser.focused().getTagName()).isEqualTo("h1");
  }

  private void tabTo(String css) {
    for (int i = 0; i < 150; i++) {
      browser.press(Keys.TAB);
      if ((Boolean) browser.run("return document.activeElement.matches(arguments[0])", css)) {
        return;
      }
    }
    throw new AssertionError("the Tab key never reaches " + css);
  }

  @Test
  void markup_in_names_is_shown_as_text() {
    browser
        .driver()
        .executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument",
            Map.of(
                "source",
                """
                const real = window.fetch;
                window.fetch = async (url, options) => {
                  const answer = await real(url, options);
                  const text = (await answer.text()).replaceAll('"name":"', `"name":"EVIL `);
                  return new Response(text, {status: answer.status, headers: answer.headers});
                };
                """
                    .replace("EVIL", EVIL)));
    browser.visit(home + "/#/restaurants?postcode=DH1+3LE");
    browser.awaitText(".card h2", EVIL);
    browser.click(Customer.CARD_LINK);
    browser.awaitText("h1", EVIL);
    browser.awaitText(".dish h3", EVIL);
    Customer.addDishes(browser);
    Customer.toCheckout(browser);
    browser.awaitText("h1", EVIL);
    assertThat(browser.run("return window.hacked")).isNull();
    assertThat(browser.count("main img, main script")).isZero();
  }

  private void readyToPlace() {
    Customer.fillBasket(browser, home);
    Customer.toCheckout(browser);
    Customer.sayWhere(browser);
  }
}
