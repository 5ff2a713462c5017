package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static grapevine.client.ClientFixture.url;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;

/** The order dialogue, with answers from a pipe. */
class OrderDialogueTest extends ClientTestBase {
  private static final String TO_REVIEW = "DH1 3LE\n1\n3 2\n1\n1\nc\n";
  private static final String DETAILS = "Ada King\n1 North Road\n\n0191 496 0000\n\n";
  private static final String ONLY_SAFFRON =
      ApiBodies.RESTAURANTS.replaceFirst(",\\{\"id\":\"r-2\".*}]", "]");
  private static final String NONE = "{\"items\":[],\"nextCursor\":null}";

  @Test
  void a_search_asks_the_front_end_so_that_it_covers_all_pages_and_dishes() throws Exception {
    enqueue(ONLY_SAFFRON, ApiBodies.RESTAURANTS, ApiBodies.MENU, ONLY_SAFFRON);
    client.run(url(client.first), "DH1 3LE\npizza\n2\nb\nb\nq\n", "order");

    assertThat(client.out).contains("Restaurants for \"pizza\"");
    assertThat(requests())
        .extracting(RecordedRequest::getTarget)
        .containsExactly(
            "/v1/restaurants?postcode=DH1%203LE",
            "/v1/restaurants?postcode=DH1%203LE&q=pizza",
            "/v1/restaurants/r-2/menu",
            "/v1/restaurants?postcode=DH1%203LE");
  }

  @Test
  void a_near_miss_is_suggested_but_never_chosen() {
    enqueue(
        ApiBodies.RESTAURANTS, NONE, ONLY_SAFFRON, ApiBodies.MENU, ONLY_SAFFRON, ApiBodies.MENU);
    client.run(url(client.first), "DH1 3LE\nsamoso\n1\ntika\nv\nq\n", "order");

    assertThat(client.out)
        .containsSubsequence(
            "Did you mean \"samosa\"?",
            "food > 1",
            "Did you mean Tikka masala (type 3)?",
            "The basket is empty.");
  }

  @Test
  void a_look_at_another_menu_keeps_the_basket() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.MENU, ApiBodies.MENU);
    client.run(url(client.first), "DH1 3LE\n1\n1 2\nb\n2\nv\nb\n1\nv\nq\n", "order");

    assertThat(client.out)
        .containsSubsequence(
            "The basket is empty.", "Your basket here has 2 dishes.", " 1. 2 x Onion bhaji");
  }

  @Test
  void the_same_dish_with_the_same_choices_makes_one_line() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU);
    String input = "DH1 3LE\n1\n3 1\n1\n1,2\n3 2\n1\n2,1\n3 1\n2\n\nv\nq\n";
    client.run(url(client.first), input, "order");

    assertThat(client.out)
        .contains("That makes 3.", " 1. 3 x Tikka masala (Mild", " 2. 1 x Tikka masala (Hot)");
  }

  @Test
  void choosing_options_again_keeps_the_note() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU);
    client.run(url(client.first), "DH1 3LE\n1\n3 1\n1\n\nnote 1 dry\no 1\n2\n\nq\n", "order");

    assertThat(client.out).contains("Tikka masala (Hot) \"dry\"");
  }

  @Test
  void the_last_question_follows_the_address() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    client.run(url(client.first), TO_REVIEW + "\n" + DETAILS + "q\n", "order");

    assertThat(client.out)
        .contains("to Ada King, 1 North Road, DH1 3LE, 0191 496 0000.\nPlace this order");
  }

  @Test
  void no_line_is_left_for_a_narrow_terminal_to_break() {
    client.width = 40;
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU.replace("Mains", "Main dishes ".repeat(5)));
    client.first.enqueue(problem(422, "A_RATHER_LONG_CODE"));
    client.run(url(client.first), "\nDH1 3LE\n2\n1 1\nc\nq\n", "order");

    assertThat(client.out.lines()).allMatch(line -> line.length() <= 40);
  }

  @Test
  void a_real_shop_never_offers_to_play_the_kitchen() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE, ApiBodies.ORDER);
    enqueue("{\"demo\":false}");
    client.first.enqueue(events(ApiBodies.ORDER));
    client.typed = new TypedAnswers((TO_REVIEW + "\n" + DETAILS + "\nyes").split("\n", -1));
    client.runFirst("order");

    assertThat(client.out)
        .contains("Following your order", "You have placed order o-77. Nothing else was ordered.")
        .doesNotContain("demo", "grapevine kitchen");
  }

  @Test
  void it_leads_from_a_postcode_to_a_followed_order() throws Exception {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    client.first.enqueue(json(201, ApiBodies.ORDER).build());
    client.first.enqueue(events(ApiBodies.ORDER));
    assertThat(client.run(url(client.first), TO_REVIEW + "\n" + DETAILS + "yes\n", "order"))
        .isZero();

    assertThat(client.out)
        .contains("Saffron House", "Tikka masala", "Heat (choose 1)", "Side (up to 2)")
        .contains("Added 2 x Tikka masala (Mild, Rice).", "\u00a329.88")
        .contains("Placed: order o-77", "Your order is saved, and has a backup copy.")
        .contains("grapevine show o-77");
    assertThat(client.out.lines()).allMatch(line -> line.length() <= 80);
    RecordedRequest placed = requests().get(3);
    assertThat(UUID.fromString(placed.getHeaders().get("Idempotency-Key"))).isNotNull();
    assertThat(placed.getBody().utf8())
        .isEqualTo(
            """
            {"restaurantId":"r-1","service":"DELIVERY","postcode":"DH1 3LE","lines":[\
            {"itemId":"i-3","quantity":2,"choices":["mild","rice"]}],"deliverTo":\
            {"name":"Ada King","line1":"1 North Road","phone":"0191 496 0000"},\
            "expectedTotalPence":2988}\
            """);
  }

  @Test
  void time_voucher_tip_and_notes_are_part_of_the_order() throws Exception {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU);
    for (int i = 0; i < 6; i++) {
      enqueue(ApiBodies.QUOTE);
    }
    String input =
        TO_REVIEW.replace("c\n", "note 1 no onions\nc\n")
            + """
            at 2031-12-24 18:30
            voucher LUCKY
            tip 1.50
            tip much
            at noon
            q
            """;
    assertThat(client.run(url(client.first), input, "order")).isZero();
    assertThat(client.out).contains("in pounds, like tip 1.50", "Type a time like 18:30");
    assertThat(requests().get(5).getBody().utf8())
        .contains(
            "\"note\":\"no onions\"",
            "\"voucher\":\"LUCKY\",\"tipPence\":150",
            "\"wantedAt\":\"2031-12-24T18:30:00Z\"");
  }

  @Test
  void a_cuisine_chooses_a_restaurant_and_a_wrong_quantity_is_explained() {
    enqueue(ApiBodies.RESTAURANTS, ONLY_SAFFRON, ApiBodies.MENU);
    client.run(url(client.first), "DH1 3LE\nindian\ntikka\ncheckout\ntwo\n1\n1\nq\n", "order");

    assertThat(client.out)
        .containsSubsequence("> checkout", "Type a number from 1 to 99", "Added 2 x Tikka masala");
  }

  @Test
  void the_trace_can_be_turned_on_and_off() {
    String trace =
        """
        {"asked":["rm1","rm2"],"answered":["rm2"],"before":{"rm1":3},"after":{"rm1":3,"rm2":9},\
        "waitedMillis":20,"statuses":{"rm1":"OVERLOADED","rm2":"ACTIVE","rm3":"OFFLINE"},"calls":[\
        {"kind":"UPDATE","asked":["rm2","rm1"],"answered":["rm2"],\
        "records":[{"origin":"rm2","number":9}]}]}""";
    for (String body : List.of(ApiBodies.RESTAURANTS, ApiBodies.MENU)) {
      client.first.enqueue(json(200, body).addHeader("X-Grapevine-Trace", trace).build());
    }
    client.run(url(client.first), "?\ntrace on\nDH1 3LE\ntrace off\n1\nq\n", "order");

    assertThat(client.out).contains("trace on shows", "Tikka masala");
    assertThat(client.errText)
        .containsSubsequence(
            "GET /v1/restaurants?",
            "statuses rm1 OVERLOADED, rm2 ACTIVE, rm3 OFFLINE",
            "update: asked rm2, rm1; answered rm2; logged as rm2:9",
            "timestamp before rm1:3 rm2:0 rm3:0",
            "timestamp after rm1:3 rm2:9 rm3:0")
        .doesNotContain("/menu");
  }

  @Test
  void help_back_and_quit_work_at_every_prompt() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.RESTAURANTS, ApiBodies.MENU);
    enqueue(ApiBodies.QUOTE, ApiBodies.QUOTE, ApiBodies.QUOTE);
    String input =
        """
        ?
        b
        DH1 3LE
        ?
        1
        b
        b
        DH1 3LE
        99
        2
        ?
        1
        ?
        b
        1

        v
        c
        ?

        ?
        b

        Ada
        b
        b
        q
        """;
    assertThat(client.run(url(client.first), input, "order")).isEqualTo(0);
    assertThat(client.out).contains("Not added.", "Nothing was ordered.", "such as DH1 3LE");
  }

  @Test
  void a_wrong_postcode_is_explained_and_asked_for_again() {
    client.first.enqueue(problem(422, "POSTCODE_INVALID"));
    enqueue(ApiBodies.RESTAURANTS);
    assertThat(client.run(url(client.first), "XX\nDH1 3LE\nq\n", "order")).isZero();
    assertThat(client.out).contains("POSTCODE_INVALID", "Saffron House");
  }

  @Test
  void a_basket_that_cannot_be_ordered_gets_no_further_than_the_review() {
    enqueue(
        ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE_REFUSED, ApiBodies.QUOTE_REFUSED);
    assertThat(client.run(url(client.first), TO_REVIEW + "\nb\nq\n", "order")).isZero();
    assertThat(client.out).contains("! Add 5.75", "cannot be ordered", "b to change the basket");
  }

  @Test
  void sold_out_dishes_and_wrong_choices_are_refused_before_they_are_in_the_basket() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU);
    String input = "DH1 3LE\n1\n2\n3 1\n\n1,2\n7\n2\n1,1\n1 2\nv\nr 1\nc\nq\n";
    assertThat(client.run(url(client.first), input, "order")).isZero();
    assertThat(client.out)
        .contains("Samosa is sold out", "Invalid selection: choose 1", "(Hot, Rice, Naan)")
        .contains("The basket is empty: type");
  }

  @Test
  void a_lost_order_is_repeated_with_the_same_key_until_it_succeeds() throws Exception {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    for (int i = 0; i < 2; i++) {
      client.first.enqueue(problem(504, "OUTCOME_UNKNOWN"));
    }
    client.respond(ApiBodies.ORDER);
    client.first.enqueue(events(ApiBodies.ORDER));
    String input = TO_REVIEW + "\n" + DETAILS + "yes\nb\n\n";
    assertThat(client.run(url(client.first), input, "order")).isZero();

    assertThat(client.out).contains("You cannot go back until we know", "Placed: order");
    List<String> keys =
        requests().stream()
            .filter(request -> request.getTarget().equals("/v1/orders"))
            .filter(request -> request.getMethod().equals("POST"))
            .map(request -> request.getHeaders().get("Idempotency-Key"))
            .toList();
    assertThat(keys).hasSize(3).containsOnly(keys.get(0));
  }

  @Test
  void leaving_with_an_unknown_outcome_says_the_key_and_exits_7() throws Exception {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    client.first.enqueue(problem(504, "OUTCOME_UNKNOWN"));
    client.first.enqueue(problem(504, "OUTCOME_UNKNOWN"));
    String input = TO_REVIEW + "\n" + DETAILS + "yes\nq\n";
    assertThat(client.run(url(client.first), input, "order")).isEqualTo(7);
    String key = requests().get(3).getHeaders().get("Idempotency-Key");
    assertThat(client.out).contains("  --key " + key);
  }

  @Test
  void with_the_trace_on_a_new_order_is_read_once_so_that_the_timestamp_counts_it() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    client.first.enqueue(json(201, ApiBodies.ORDER).build());
    enqueue(ApiBodies.ORDER);
    client.first.enqueue(events(ApiBodies.ORDER.replaceFirst("PLACED", "COMPLETED")));

    assertThat(client.runAndWatch("trace on\n" + TO_REVIEW + "\n" + DETAILS + "yes\n", "order"))
        .isZero();

    assertThat(client.errText).containsSubsequence("POST /v1/orders", "GET /v1/orders/");
  }

  @Test
  void each_change_of_the_placed_order_is_shown_until_it_is_over() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    client.first.enqueue(json(201, ApiBodies.ORDER).build());
    String accepted =
        ApiBodies.ORDER
            .replaceFirst("PLACED", "ACCEPTED")
            .replace("\"readyAt\":null", "\"readyAt\":\"2026-11-21T18:25:00Z\"");
    String over = ApiBodies.ORDER.replaceFirst("PLACED", "COMPLETED");
    client.first.enqueue(events(ApiBodies.ORDER, accepted, accepted, over));
    String input = TO_REVIEW + "\n" + DETAILS + "yes\n";
    assertThat(client.runAndWatch(input, "order")).isZero();

    assertThat(client.out.replaceAll("\\s+", " "))
        .containsOnlyOnce("ACCEPTED, ready at 18:25")
        .contains(
            "PLACED ACCEPTED, ready at 18:25 COMPLETED. Delivered. You have placed order o-77.");
  }

  @Test
  void names_and_parts_of_names_work_like_numbers() throws Exception {
    enqueue(ApiBodies.RESTAURANTS, ONLY_SAFFRON, ApiBodies.MENU, ApiBodies.QUOTE);
    String input =
        "DH1 3LE\nsaffron\na\no\nonion bha 2\nTikka MASALA\n\nhot\nrice, naan\nv\nc\nq\n";
    assertThat(client.run(url(client.first), input, "order")).isZero();
    assertThat(client.out)
        .contains(
            "Which? Onion bhaji (type 1); Samosa (type 2); Tikka masala (type 3)", "as in o 1")
        .contains("Added 2 x Onion bhaji.", "Added 1 x Tikka masala (Hot, Rice, Naan).");
  }

  @Test
  void lines_of_the_basket_are_changed_by_their_numbers() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU);
    String input = "DH1 3LE\n1\n1 1\n3 1\n1\n\nn 1 3\no 2\nhot\nnaan\no 1\nn 9 1\nremove 1\nv\nq\n";
    assertThat(client.run(url(client.first), input, "order")).isZero();
    assertThat(client.out)
        .contains(
            " 1. 3 x Onion bhaji", " 2. 1 x Tikka masala (Hot, Naan)", "as in o 1", "as in n 1 3")
        .contains(" 1. 1 x Tikka masala (Hot, Naan)");
  }

  @Test
  void a_changed_price_is_reviewed_again_under_a_new_key() throws Exception {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE);
    client.first.enqueue(problem(409, "PRICE_CHANGED"));
    enqueue(ApiBodies.QUOTE.replace("2988", "3100"));
    client.first.enqueue(json(201, ApiBodies.ORDER).build());
    client.first.enqueue(events(ApiBodies.ORDER));
    String input = TO_REVIEW + "\n" + DETAILS + "yes\n\n\n\n\n\n\n\nyes\n";
    assertThat(client.run(url(client.first), input, "order")).isZero();
    assertThat(client.out).contains("PRICE_CHANGED", "\u00a331.00", "Placed: order o-77");
  }

  @Test
  void a_refusal_by_the_client_itself_does_not_end_the_dialogue() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU.replace("i-1", "i".repeat(101)));
    assertThat(client.run(url(client.first), "DH1 3LE\n1\n1 1\nc\nb\nr 1\nq\n", "order")).isZero();
    assertThat(client.out)
        .contains("FIELD_INVALID", "itemId has more than 100 characters", "The basket is empty.");
  }

  @Test
  void a_front_end_that_is_down_never_ends_the_dialogue() {
    int exitCode = client.run(client.refused(), "DH1 3LE\n\nDH1 3LE\nq\n", "order");
    assertThat(exitCode).isEqualTo(6);
    assertThat(client.out).contains("UNREACHABLE", "Enter to try again");
  }

  @Test
  void without_terminal_and_without_piped_answers_it_does_not_prompt() {
    assertThat(client.run(url(client.first), "", "order")).isEqualTo(2);
    assertThat(client.out).isEmpty();
    assertThat(client.errText).contains("grapevine place");
  }

  @Test
  void the_end_of_input_after_an_order_names_that_order() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE, ApiBodies.ORDER);
    client.first.enqueue(events(ApiBodies.ORDER));
    String input = TO_REVIEW + "\n" + DETAILS + "\nyes\n";

    assertThat(client.run(url(client.first), input, "order")).isZero();
    assertThat(client.out).contains("You have placed order o-77.");
    assertThat(client.out + client.errText).doesNotContain("Nothing was ordered");
  }

  @Test
  void an_advised_command_can_be_pasted_and_acts_as_the_same_guest() {
    client.session = client.session.resolveSibling("ann's file.json");
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU, ApiBodies.QUOTE, ApiBodies.ORDER);
    client.first.enqueue(events(ApiBodies.ORDER));
    String input = TO_REVIEW + "\n" + DETAILS + "\nyes\n";
    client.run(client.refused(), input, "order", "--front-end", url(client.first));

    assertThat(client.out.replaceAll(" \\\\\\n +", " "))
        .contains(
            "grapevine show o-77 --front-end %s --session '%s/ann'\\''s file.json'\n"
                .formatted(url(client.first), client.session.getParent()));
  }

  @Test
  void input_that_ends_early_orders_nothing() {
    enqueue(ApiBodies.RESTAURANTS, ApiBodies.MENU);
    assertThat(client.run(url(client.first), "DH1 3LE\n1\n1", "order")).isEqualTo(1);
    assertThat(client.errText).contains("The input ended before the order was placed.");
    assertThat(client.out).contains("Nothing was ordered.");
  }

  /** A stream that sends these orders and ends. */
  private static MockResponse events(String... orders) {
    StringBuilder text = new StringBuilder();
    for (String order : orders) {
      text.append("id: t-1\n").append(ApiBodies.listEvent("order:o-77", order));
    }
    return new MockResponse.Builder()
        .addHeader("Content-Type", "text/event-stream")
        .body(text.toString())
        .build();
  }

  private void enqueue(String... bodies) {
    for (String body : bodies) {
      client.first.enqueue(json(200, body).addHeader("Grapevine-Guest", "guest-1").build());
    }
  }

  private List<RecordedRequest> requests() throws InterruptedException {
    List<RecordedRequest> requests = new ArrayList<>();
    while (requests.size() < client.first.getRequestCount()) {
      requests.add(client.first.takeRequest());
    }
    return requests;
  }

  @Test
  void enter_takes_the_defaults_and_a_topping_can_be_repeated_or_go_on_a_half() throws Exception {
    String menu =
        """
        {"restaurantId":"r-1","categories":[{"name":"Pizza","items":[{"id":"p","name":"Bianca",\
        "pricePence":900,"diet":[],"allergens":[],"inStock":true,"options":[\
        {"name":"Crust","min":1,"max":1,"choices":[{"id":"thick","name":"Thick","pricePence":0},\
        {"id":"thin","name":"Thin","pricePence":0,"rules":{"preselected":true}}]},\
        {"name":"Herbs","min":0,"max":1,"choices":[{"id":"basil","name":"Basil","pricePence":0,"rules":{"preselected":true}}]},\
        {"name":"Toppings","min":0,"max":30,"repeatable":true,"choices":[{"id":"egg","name":"Egg","pricePence":100},\
        {"id":"ham","name":"Ham","pricePence":200,"rules":{"halfPrice":{"pricePence":100}}}]}]}]}]}""";
    enqueue(ApiBodies.RESTAURANTS, menu, ApiBodies.QUOTE);

    client.run(url(client.first), "DH1 3LE\n1\n1 1\n\n0\negg, egg, ham@left\nc\nq\n", "order");

    assertThat(client.out).contains("Crust (choose 1) [Thin]");
    assertThat(requests().get(2).getBody().utf8())
        .contains("\"choices\":[\"thin\",\"egg\",\"egg\",\"ham@left\"]");
  }

  @Test
  void the_basket_leaves_out_free_choices_and_a_choice_above_its_limit_is_asked_for_again()
      throws Exception {
    String menu =
        """
        {"restaurantId":"r-1","categories":[{"name":"Pizza","items":[{"id":"p","name":"Bianca",\
        "pricePence":900,"diet":[],"allergens":[],"inStock":true,"options":[\
        {"name":"Toppings","min":0,"max":30,"repeatable":true,"free":2,"choices":[{"id":"egg","name":"Egg","pricePence":110},\
        {"id":"ham","name":"Ham","pricePence":200,"max":1,"rules":{"halfPrice":{"pricePence":150}}}]}]}]}]}""";
    enqueue(ApiBodies.RESTAURANTS, menu, ApiBodies.QUOTE);

    client.run(
        url(client.first), "DH1 3LE\n1\n1 1\nham, ham@left\negg, egg, ham@left\nv\nq\n", "order");

    assertThat(client.out)
        .contains("Free choices: 2", "Invalid selection: at most 1 of Ham.", "£10.10");
  }
}
