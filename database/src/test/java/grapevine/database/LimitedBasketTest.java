package grapevine.database;

import static grapevine.database.Samples.CUSTOMER;
import static grapevine.database.Samples.forced;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.Answer;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.RegisterName;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.deliveries.ReleaseDelivery;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteIssue;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.SetStock;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.IssueVoucher;
import grapevine.ordering.vouchers.VoucherUsageLimit;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Menus, quotes and orders say what forced updates have left. */
class LimitedBasketTest {
  private static final long EVENING = Instant.parse("2026-11-21T19:00:00Z").toEpochMilli();
  private static final String RESTAURANT = "dh1-3le-indian";

  @TempDir Path directory;

  @RegisterExtension private final DatabaseFixture data = new DatabaseFixture(() -> directory);

  private long forced;

  @Test
  void a_menu_shows_how_many_portions_are_left_of_what_is_limited() {
    assertThat(rice().portionsLeft()).isNull();
    decide(new SetStock(RESTAURANT, "pilau-rice", 2));
    assertThat(rice().portionsLeft()).isEqualTo(2);
    assertThat(rice().inStock()).isTrue();
    decide(new SetStock(RESTAURANT, "pilau-rice", 0));
    assertThat(rice().portionsLeft()).isZero();
    assertThat(rice().inStock()).isFalse();
    decide(new SetStock(RESTAURANT, "pilau-rice", null));
    assertThat(rice().portionsLeft()).isNull();
    assertThat(rice().inStock()).isTrue();
  }

  @Test
  void a_quote_says_what_is_sold_out_counting_all_lines_of_one_dish() {
    decide(new SetStock(RESTAURANT, "pilau-rice", 3));
    assertThat(quote(null, 3).orderable()).isTrue();
    Quote tooMany = quote(null, 2, 2, 1);
    assertThat(tooMany.issues())
        .containsExactly(new QuoteIssue(Code.SOLD_OUT, "/lines/1/itemId", "only 3 left"));
    assertThat(tooMany.lines()).hasSize(3);
    decide(new SetStock(RESTAURANT, "pilau-rice", 0));
    assertThat(quote(null, 1).issues()).extracting(QuoteIssue::code).containsExactly(Code.SOLD_OUT);
  }

  @Test
  void an_issued_voucher_gives_its_discount_until_it_is_used_up() {
    assertThat(quote("lucky", 1).issues())
        .extracting(QuoteIssue::code)
        .containsExactly(Code.VOUCHER_UNKNOWN);
    decide(new IssueVoucher("LUCKY", 100, 1));
    assertThat(data.answer(new GetVoucher(" lucky ")))
        .isEqualTo(new GetVoucher.FoundVoucher("LUCKY", false, 100, 1, 0));
    Quote quote = quote("lucky", 1);
    assertThat(quote.discountPence()).isEqualTo(100);
    assertThat(quote.totalPence()).isEqualTo(quote.subtotalPence() - 100);
    place("k", quote, "lucky");
    Quote shown = data.found(new OrderQuery.GetQuote(basket("LUCKY", 1), EVENING)).quote();
    assertThat(shown.issues()).extracting(QuoteIssue::code).containsExactly(Code.VOUCHER_USED_UP);
    assertThat(shown.discountPence()).isZero();
    // If the use comes back before the order is decided, the order must have the discount.
    assertThat(prepared(basket("LUCKY", 1)).quote()).isEqualTo(quote.with(shown.issues().get(0)));
    assertThat(data.answer(new GetVoucher("LUCKY")))
        .isEqualTo(new GetVoucher.FoundVoucher("LUCKY", false, 100, 1, 1));
  }

  @Test
  void a_built_in_voucher_is_known_as_such_and_limits_nothing() {
    decide(new SetStock("another", "dish", 1));
    assertThat(data.answer(new GetVoucher("freedel")))
        .isEqualTo(new GetVoucher.FoundVoucher("FREEDEL", true, 0, 0, 0));
    assertThat(data.answer(new GetVoucher("NONSENSE"))).isInstanceOf(Answer.NotFound.class);
    assertThat(prepared(basket("FIVER", 1)).mustBeForced()).isFalse();
  }

  @Test
  void uses_of_built_in_vouchers_count() {
    QuoteRequest welcome = basket("welcome10", 20);
    OrderQuery.PreparedOrder prepared = prepared(welcome);
    assertThat(prepared.voucherUse()).isEqualTo(new VoucherUsageLimit(null, 1));
    assertThat(prepared.mustBeForced()).isTrue();
    assertThat(prepared(basket("FIVER", 20)).voucherUse())
        .isEqualTo(new VoucherUsageLimit(100, null));
    assertThat(prepared(basket("FREEDEL", 20)).mustBeForced()).isFalse();

    decide("k", placement("k", prepared.quote(), "welcome10", prepared.voucherUse()));
    assertThat(prepared(welcome).quote().issues())
        .extracting(QuoteIssue::code)
        .containsExactly(Code.VOUCHER_USED_UP);
    var another =
        new OrderQuery.PrepareOrder(Samples.orderId("other"), "g-bob", welcome, EVENING, false);
    assertThat(data.found(another).quote().orderable()).isTrue();
  }

  @Test
  void a_basket_that_is_limited_in_anything_has_to_be_decided_in_one_order() {
    assertThat(prepared(basket(null, 1)).mustBeForced()).isFalse();
    decide(new SetStock("another", "pilau-rice", 1));
    assertThat(prepared(basket(null, 1)).mustBeForced()).isFalse();
    decide(new SetStock(RESTAURANT, "pilau-rice", 0));
    assertThat(prepared(basket(null, 1)).mustBeForced()).isTrue();
    decide(new SetStock(RESTAURANT, "pilau-rice", null));
    decide(new IssueVoucher("LUCKY", 100, 1));
    assertThat(prepared(basket("lucky", 1)).mustBeForced()).isTrue();
    assertThat(prepared(basket(null, 1)).mustBeForced()).isFalse();
  }

  /** Whatever is limited by now: the call id has been decided, be it refused. */
  @Test
  void a_retry_goes_where_the_first_try_was_decided() {
    decide(new SetStock(RESTAURANT, "pilau-rice", 0));
    String key = "other";
    decide(key, placement(key, quote(null, 1), null));
    decide(new SetStock(RESTAURANT, "pilau-rice", null));
    assertThat(prepared(basket(null, 1)).existing()).isNull();
    assertThat(prepared(basket(null, 1)).mustBeForced()).isTrue();
  }

  /** Or the order of a first try, made before anything was limited, would be called sold out. */
  @Test
  void an_order_that_is_there_is_told_before_anything_is_decided() {
    Quote quote = quote(null, 1);
    decide(new SetStock(RESTAURANT, "pilau-rice", 5));
    place("other", quote, null);
    assertThat(prepared(basket(null, 1)).existing()).isNotNull();
  }

  @Test
  void names_and_claims_are_told() {
    UniqueName name = UniqueName.parse("Ann Lee").orElseThrow();
    decide(new RegisterName(NameKind.ACCOUNT, name, "g-ann"));
    assertThat(data.answer(new AccountQuery.GetName(NameKind.ACCOUNT, " ANN  lee")))
        .isEqualTo(new AccountQuery.FoundName(NameKind.ACCOUNT, "Ann Lee", "g-ann"));
    assertThat(data.answer(new AccountQuery.GetName(NameKind.RESTAURANT, "ANN")))
        .isEqualTo(new AccountQuery.FoundName(NameKind.RESTAURANT, "ANN", null));
    assertThat(data.answer(new AccountQuery.GetName(NameKind.ACCOUNT, "a/b")))
        .isInstanceOf(Answer.Invalid.class);

    assertThat(data.answer(new DeliveryQuery.GetClaim(Samples.orderId("k"))))
        .isInstanceOf(Answer.NotFound.class);
    place("k", quote(null, 1), null);
    String orderId = Samples.orderId("k");
    assertThat(claim(orderId)).isNull();
    decide(new ClaimDelivery(orderId, "g-bob"));
    assertThat(claim(orderId)).isEqualTo("g-bob");
    decide(new ReleaseDelivery(orderId, "g-bob"));
    assertThat(claim(orderId)).isNull();
  }

  private Menu.Item rice() {
    RestaurantQuery.FoundMenu found = data.found(new RestaurantQuery.GetMenu(RESTAURANT, EVENING));
    return found.menu().categories().stream()
        .flatMap(category -> category.items().stream())
        .filter(item -> item.id().equals("pilau-rice"))
        .findFirst()
        .orElseThrow();
  }

  private static QuoteRequest basket(String voucher, int... quantities) {
    List<BasketLine> lines =
        java.util.Arrays.stream(quantities)
            .mapToObj(quantity -> new BasketLine("pilau-rice", quantity, List.of()))
            .toList();
    return new QuoteRequest(RESTAURANT, FulfilmentType.COLLECTION, null, lines, voucher, 0);
  }

  private Quote quote(String voucher, int... quantities) {
    QuoteRequest basket = basket(voucher, quantities);
    Quote quote = data.found(new OrderQuery.GetQuote(basket, EVENING)).quote();
    assertThat(prepared(basket).quote()).isEqualTo(quote);
    return quote;
  }

  private OrderQuery.PreparedOrder prepared(QuoteRequest basket) {
    var query =
        new OrderQuery.PrepareOrder(Samples.orderId("other"), CUSTOMER, basket, EVENING, false);
    return data.found(query);
  }

  private String claim(String orderId) {
    DeliveryQuery.FoundClaim claim = data.found(new DeliveryQuery.GetClaim(orderId));
    assertThat(claim.service()).isEqualTo(FulfilmentType.COLLECTION);
    assertThat(claim.status()).isEqualTo(OrderStatus.PLACED);
    return claim.courier();
  }

  private void place(String key, Quote quote, String voucher) {
    decide(key, placement(key, quote, voucher));
    assertThat(data.database().executedOperations().find(Samples.callId(key))).isPresent();
  }

  private static Operation placement(String key, Quote quote, String voucher) {
    return placement(key, quote, voucher, null);
  }

  private static Operation placement(
      String key, Quote quote, String voucher, VoucherUsageLimit voucherUse) {
    return new PlaceOrder(
        Samples.orderId(key),
        CUSTOMER,
        Samples.callHash(key),
        EVENING,
        RESTAURANT,
        "R",
        FulfilmentType.COLLECTION,
        null,
        quote.lines(),
        quote.subtotalPence(),
        quote.discountPence(),
        0,
        0,
        0,
        quote.totalPence(),
        voucher,
        null,
        null,
        voucherUse,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private void decide(Operation operation) {
    decide("forced" + forced, operation);
  }

  private void decide(String key, Operation operation) {
    forced++;
    LogRecord record = forced(forced, key, forced, operation);
    Samples.execute(data.database(), record);
    VectorTimestamp value = VectorTimestamp.ZERO.withForced(forced);
    data.database().save(List.of(), new Timestamps(value, value, value, 0, 0, forced, forced));
    data.database().commit();
  }
}
