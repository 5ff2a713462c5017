package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.browser.Editors.Change;
import grapevine.browser.Editors.Editor;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import grapevine.standin.StripeStandIn;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.openqa.selenium.Keys;

/** No form undoes what it has not seen, and nothing typed is lost without a question. */
@NullMarked
class EditorsTest {
  /** Many fields are folded away, and unfolding them is not the point here. */
  private static final String SET =
      """
      const [field, value] = [document.querySelector(arguments[0]), arguments[1]];
      field.matches('[type=checkbox], [type=radio]') ? field.checked = value === 'true' : field.value = value;
      ['input', 'change'].forEach(name => field.dispatchEvent(new Event(name, {bubbles: true})));""";

  private static final String GET =
      """
      const field = document.querySelector(arguments[0]);
      return field.matches('[type=checkbox], [type=radio]') ? String(field.checked) : field.value;""";

  /** Draws a view anew, without the question about what an earlier test has left in a form. */
  private static final String SHOW =
      "main.replaceChildren(); return $modules.load('shared/router.js').then(({go}) => go(arguments[0]))";

  private static final String CLOSING_IS_QUESTIONED =
      "return !dispatchEvent(new Event('beforeunload', {cancelable: true}))";

  @TempDir static Path folder;
  @AutoClose private static StripeStandIn stripe;

  @AutoClose private static RunningCluster cluster;
  @AutoClose private static Browser first;
  @AutoClose private static Browser second;
  private static Trattoria shop;
  private static String dish;
  private static String group;
  private static String offer;

  @BeforeAll
  static void openShop() throws Exception {
    stripe = new StripeStandIn(TestClock::nowMillis);
    cluster = new RunningCluster(() -> folder, 1, 1).withoutDemo().withStandInAt(stripe.url());
    String home = cluster.started().frontEnd(1);
    Workers.putAsOperator(home + "/v1/settings", "{\"business\":\"MARKETPLACE\"}");
    // With these, the form proposes tomorrow, and so need not ask about the order below.
    Workers.putAsOperator(
        home + "/v1/marketplace-terms",
        "{'from':'%s','terms':{'commissionBasisPoints':1000,'perOrderPence':0,'serviceFeeTo':'OPERATOR','deliveryTo':'COURIER','vouchersPaidBy':'OPERATOR'}}"
            .formatted(TestClock.today(ZoneOffset.UTC))
            .replace('\'', '"'));
    shop = new Trattoria(home);
    String order = shop.deliverTo("Priya Shah", "Diavola");
    shop.send("PUT", "/v1/orders/" + order + "/review", "{'stars':2,'text':'Cold'}");
    dish = addDish("Marinara");
    group =
        idOf("/menu/option-groups", "{'name':'Dips','min':0,'max':1,'choices':[{'name':'Aioli'}]}");
    offer = idOf("/offers", "{'name':'Welcome','reward':{'type':'PERCENT','percent':10}}");
    shop.at(
        "PUT",
        "/stations",
        "{'stations':[{'name':'Grill','categories':[]},{'name':'Bar','categories':[]}]}");
    String holiday = TestClock.today(ZoneOffset.UTC).plusDays(30).toString();
    shop.at("PUT", "/hours", "{'hours':'24/7','dates':{'%s':'closed'}}".formatted(holiday));
    shop.at(
        "PUT",
        "/terms",
        "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':250}],"
            + "'districts':[{'outcodes':['DH1'],'feePence':300,'minimumOrderPence':0}]}");
    String zone =
        "{'name':'%s','feePence':100,'minimumOrderPence':0,'radiusMetres':%d,'geometry':{'type':'Point','coordinates':[-1.57,54.77]}}";
    shop.at(
        "PUT",
        "/delivery-zones",
        "{'centre':{'latitude':54.77,'longitude':-1.57},'zones':[%s,%s]}"
            .formatted(zone.formatted("Near", 2000), zone.formatted("Far", 4000)));
    Workers.account(home, "Boss", "OPERATOR");
    String[] boss = Workers.session(home, "Boss");
    Customer.send("PUT", home + "/v1/office/mail-server", "{\"host\":\"smtp.example.org\"}", boss);
    Customer.send(
        "PUT", home + "/v1/office/stripe", "{\"key\":\"%s\"}".formatted(stripe.key()), boss);
    first = Browser.open(Browser.DESK);
    second = Browser.open(Browser.PHONE);
    List.of(first, second).forEach(browser -> Workers.logIn(browser, home + "/office", "Boss"));
  }

  @ParameterizedTest(name = "{0}")
  @FieldSource("grapevine.browser.Editors#OPENED_TWICE")
  void an_editor_that_is_open_twice_keeps_both_changes_or_shows_both(Editor editor) {
    List<Change> changes = editor.changes();
    Change earlier = changes.get(0);
    Change later = changes.get(changes.size() - 1);
    boolean isSameField = changes.size() == 2 && earlier.field().equals(later.field());
    open(first, editor);
    open(second, editor);
    assertThat(shown(first, editor, earlier)).isNotEqualTo(earlier.value());

    change(first, editor, earlier);
    save(first, editor);
    awaitSaved(first, editor);
    changes.stream().skip(1).forEach(change -> change(second, editor, change));
    save(second, editor);
    if (isSameField) {
      second.awaitText("dialog .both", later.value() + " " + earlier.value());
      second.click("#keep-typed");
    }
    awaitSaved(second, editor);

    open(first, editor);
    assertThat(isSameField ? List.of(later) : changes)
        .allSatisfy(change -> assertThat(shown(first, editor, change)).isEqualTo(change.value()));
  }

  @Test
  void a_new_description_keeps_the_allergen_and_a_second_price_is_a_question() {
    String id = addDish("Bianca");
    Editor editor = dishEditor("?dish=" + id);
    open(second, editor);
    shop.at("PUT", "/menu/items/" + id, "{'allergens':['gluten','milk'],'pricePence':990}");
    second.type("#dish-description", "With rosemary");
    second.type("#dish-price", "8.50", Keys.ENTER);

    second.awaitText("dialog .both", "8.50 9.90");
    assertThat(second.text("dialog")).contains("Milk");
    second.picture("newer-values");
    Workers.look(second, "newer values");
    second.click("#keep-editing");
    second.awaitText("#dish-said", "Nothing was saved.");
    second.click("#save-dish");
    second.find("#keep-newer");
    shop.at("PUT", "/menu/items/" + id, "{'pricePence':1090}");
    second.click("#keep-newer");
    second.awaitText("dialog .both", "8.50 10.90");
    second.click("#keep-newer");
    awaitSaved(second, editor);

    JsonNode saved = shop.at("GET", "/menu/items/" + id, "");
    assertThat(saved.path("allergens")).extracting(JsonNode::asText).contains("milk");
    assertThat(saved.path("pricePence").asInt()).isEqualTo(1090);
    assertThat(saved.path("description").asText()).isEqualTo("With rosemary");
  }

  @Test
  void the_allergens_that_two_people_add_are_both_kept() {
    String id = addDish("Noci");
    Editor editor = dishEditor("?dish=" + id);
    open(second, editor);
    shop.at("PUT", "/menu/items/" + id, "{'allergens':['gluten','milk']}");

    second.click("#dish > .allergens input[value=celery]", "#save-dish");

    awaitSaved(second, editor);
    assertThat(shop.at("GET", "/menu/items/" + id, "").path("allergens"))
        .extracting(JsonNode::asText)
        .containsExactlyInAnyOrder("celery", "gluten", "milk");
  }

  @Test
  void a_tax_rate_that_two_people_change_is_a_question_and_their_other_rates_are_kept() {
    Editor editor = new Editor("", "vat", "/kitchen#/vat/{shop}", List.of());
    String rate = "[data-dish='" + dish + "']";
    open(second, editor);
    shop.at(
        "PUT",
        "/vat",
        "{'rates':[{'of':'DISH','which':'%s','percent':5},{'of':'DELIVERY','percent':5}]}"
            .formatted(dish));
    change(second, editor, new Change(rate, "0"));
    change(second, editor, new Change("#vat-service", "0"));
    save(second, editor);

    second.awaitText("dialog .both", "Marinara 0% 5%");
    second.picture("newer-rates");
    second.click("#keep-newer");
    awaitSaved(second, editor);
    assertThat(List.of(rate, "#vat-delivery", "#vat-service"))
        .map(field -> shown(second, editor, new Change(field, "")))
        .containsExactly("5", "5", "0");

    String day = TestClock.today(ZoneOffset.UTC).plusDays(30).toString();
    shop.at(
        "PUT", "/vat", "{'rates':[{'of':'DELIVERY','percent':0,'firstDay':'%s'}]}".formatted(day));
    change(second, editor, new Change("#vat-first-day", day));
    change(second, editor, new Change("#vat-delivery", "20"));
    save(second, editor);
    second.awaitText("dialog .both", "Delivery fee 20% 0%");
    second.click("#keep-typed");
    second.awaitText("#vat-planned", "20%: Delivery fee");

    // What is typed for a cancelled day stays, even if it is what was planned.
    change(second, editor, new Change("#vat-planned [type=checkbox]", "true"));
    change(second, editor, new Change("#vat-first-day", day));
    change(second, editor, new Change("#vat-delivery", "20"));
    save(second, editor);
    second.awaitTrue("!document.querySelector('#vat-first-day').value");
    assertThat(second.text("#vat-planned")).contains("20%: Delivery fee");
  }

  @Test
  void leaving_a_half_filled_form_needs_consent() {
    open(first, dishEditor(""));
    first.click("form#dish a.button");
    first.click("#new-dish");
    first.find("#dish-name");
    assertThat(first.run(CLOSING_IS_QUESTIONED)).isEqualTo(false);
    first.type("#dish-name", "Calzone");
    String url = first.url();
    assertThat(first.run(CLOSING_IS_QUESTIONED)).isEqualTo(true);

    List<Runnable> ways =
        List.of(
            () -> first.click("//*[@id='views']/a[.='Offers']"),
            () -> first.run("history.back()"),
            () -> first.run("$modules.load('shared/router.js').then(({go}) => go(location.hash))"));
    for (Runnable leave : ways) {
      leave.run();
      first.awaitText("dialog", "Discard your changes?");
      first.click("dialog button.quiet");
      first.awaitTrue("!document.querySelector('dialog') && location.href === '%s'".formatted(url));
      assertThat(first.property("#dish-name", "value")).isEqualTo("Calzone");
      assertThat(first.text("#views [aria-current]")).isEqualTo("Menu");
    }

    first.click("form#dish a.button", "dialog button.main");
    first.awaitText("h1", "Menu");
    assertThat(first.run(CLOSING_IS_QUESTIONED)).isEqualTo(false);
  }

  @Test
  void closing_a_dialog_with_a_half_filled_form_needs_consent() {
    open(first, new Editor("", "till", "/kitchen#/new/{shop} #move-cash", List.of()));
    first.type("#moved-why", "Basil", Keys.ESCAPE);
    first.click("dialog:has(#question) button.quiet");
    assertThat(first.property("#moved-why", "value")).isEqualTo("Basil");

    first.click("#till button.quiet", "dialog:has(#question) button.main");
    first.awaitGone("dialog");
  }

  private static void open(Browser browser, Editor editor) {
    String[] urlAndButton =
        editor
            .url()
            .replace("{shop}", shop.id)
            .replace("{dish}", dish)
            .replace("{group}", group)
            .replace("{offer}", offer)
            .split(" ", -1);
    String url = shop.home + urlAndButton[0];
    int fragment = url.indexOf('#');
    if (browser.url().startsWith(url.substring(0, fragment))) {
      browser.run(SHOW, url.substring(fragment));
    } else {
      browser.visit(url);
    }
    if (urlAndButton.length > 1) {
      browser.click(urlAndButton[1]);
    }
    browser.await(editor.form());
  }

  private static void change(Browser browser, Editor editor, Change change) {
    browser.run(SET, editor.form() + " " + change.field(), change.value());
  }

  private static Object shown(Browser browser, Editor editor, Change change) {
    return browser.run(GET, editor.form() + " " + change.field());
  }

  private static void save(Browser browser, Editor editor) {
    browser.click(editor.form() + " .main[type=submit]");
  }

  /** A form says so, or it leads on to another view. */
  private static void awaitSaved(Browser browser, Editor editor) {
    browser.awaitTrue(
        "!document.querySelector(`%s:not(:has([id$=-said] > .good))`)".formatted(editor.form()));
  }

  private static Editor dishEditor(String query) {
    return new Editor("", "dish", "/kitchen#/dish/{shop}" + query, List.of());
  }

  private static String addDish(String name) {
    return shop.addDish(
        "{'category':'Pizza','name':'%s','pricePence':800,'allergens':['gluten']}".formatted(name));
  }

  private static String idOf(String path, String json) {
    return shop.at("POST", path, json).path("id").asText();
  }
}
