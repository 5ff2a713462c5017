package grapevine.frontend.api.orders;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.orders.ReservationAdjustments;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A limit for each customer also counts by telephone number. */
@NullMarked
class OneForEachNumberTest {
  private static final String CODE = ",'voucher':'ONCE'";
  private static final String USED_UP = "409 VOUCHER_USED_UP";
  private static final String OTHER_PHONE = "07700 900456";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
  }

  @ParameterizedTest
  @ValueSource(strings = {"07700 900123", "+44 7700 900123", "7700900123", "07700-900123 ext. 4"})
  void a_new_guest_with_the_same_number_does_not_get_a_voucher_again(String spelling) {
    frontEnd.cluster().raiseLevel();
    issueVoucher();
    done(order(guest(), Takeaway.PHONE, CODE));

    assertThat(order(guest(), spelling, CODE).refusal()).isEqualTo(USED_UP);
    // The voucher has two uses, and the count by number has taken none of them.
    done(order(guest(), OTHER_PHONE, CODE));
  }

  @Test
  void a_number_never_counts_against_a_customer_who_has_completed_an_order() {
    frontEnd.cluster().raiseLevel();
    issueVoucher();
    Person regular = guest();
    complete(order(regular, Takeaway.PHONE, ""));
    done(order(guest(), Takeaway.PHONE, CODE));

    done(order(regular, Takeaway.PHONE, CODE));
  }

  @Test
  void a_regular_customer_cannot_use_it_again_as_a_new_guest() {
    frontEnd.cluster().raiseLevel();
    issueVoucher();
    Person regular = guest();
    complete(order(regular, Takeaway.PHONE, ""));
    done(order(regular, Takeaway.PHONE, CODE));

    assertThat(order(guest(), Takeaway.PHONE, CODE).refusal()).isEqualTo(USED_UP);
  }

  @Test
  void a_rejected_order_gives_the_use_back_to_its_number() {
    frontEnd.cluster().raiseLevel();
    issueVoucher();
    String prank = done(order(guest(), Takeaway.PHONE, CODE)).path("id").asText();
    done(takeaway.owner().post("/v1/orders/" + prank + "/reject", "{'reason':'No'}"));
    new ReservationAdjustments(frontEnd.cluster().states())
        .next()
        .forEach(frontEnd.cluster()::force);

    done(order(guest(), Takeaway.PHONE, CODE));
  }

  @Test
  void a_customer_who_is_refused_an_automatic_offer_can_order_at_the_next_quote() {
    frontEnd.cluster().raiseLevel();
    String offer =
        "{'name':'Hello','reward':{'type':'PERCENT','percent':20},'conditions':{'limitPerCustomer':1}}";
    done(takeaway.owner().post(takeaway.path() + "/offers", offer));
    int reduced = done(order(guest(), Takeaway.PHONE, "")).path("totalPence").asInt();
    Person second = guest();

    HttpAnswer refused = order(second, Takeaway.PHONE, ",'expectedTotalPence':" + reduced);
    assertThat(refused.refusal()).isEqualTo("409 PRICE_CHANGED");
    int full = refused.json().at("/quote/totalPence").asInt();
    assertThat(full).isEqualTo(reduced + 400);
    complete(order(second, Takeaway.PHONE, ",'expectedTotalPence':" + full));

    // Now the number no longer counts against this guest.
    done(order(second, Takeaway.PHONE, ",'expectedTotalPence':" + reduced));
  }

  @Test
  void an_erasure_leaves_nothing_of_the_number() {
    frontEnd.cluster().raiseLevel();
    issueVoucher();
    Person guest = guest();
    complete(order(guest, Takeaway.PHONE, CODE));
    String numberId = new GuestIdSigner(RunningFrontEnd.KEY).callerOf("7700900123");
    assertThat(isStored(numberId)).isTrue();

    guest.post("/v1/erasures", "{}");
    frontEnd.cluster().erase();

    assertThat(isStored(numberId)).isFalse();
    assertThat(isStored("900123")).isFalse();
  }

  @Test
  void on_the_waiting_day_a_voucher_is_decided_as_by_the_previous_release() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    issueVoucher();
    done(order(guest(), Takeaway.PHONE, CODE));
    done(order(guest(), Takeaway.PHONE, CODE));

    assertThat(isStored("byNumber")).isFalse();
  }

  @Test
  void on_the_waiting_day_a_number_has_the_id_that_the_previous_release_gives_it() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    String offer =
        "{'name':'Once','code':'ONCE','reward':{'type':'PERCENT','percent':20},"
            + "'conditions':{'limitPerCustomer':1}}";
    done(takeaway.owner().post(takeaway.path() + "/offers", offer));

    done(order(guest(), "07700 900123 x4", CODE));

    // That release takes the last ten digits, unless the number is an assigned one.
    assertThat(isStored(new GuestIdSigner(RunningFrontEnd.KEY).callerOf("7009001234"))).isTrue();
  }

  private void issueVoucher() {
    String voucher = "{'code':'ONCE','discountPence':300,'limit':2,'limitPerCustomer':1}";
    done(takeaway.operator().post("/v1/vouchers", voucher));
  }

  private Person guest() {
    return Person.guest(frontEnd);
  }

  private HttpAnswer order(Person customer, String phone, String moreFields) {
    String order = takeaway.order(moreFields).replace("DELIVERY", "COLLECTION");
    return customer.post("/v1/orders", order.replace(Takeaway.PHONE, phone));
  }

  private void complete(HttpAnswer placed) {
    takeaway
        .owner()
        .work(done(placed).path("id").asText(), "accept", "prepare", "ready", "collect");
  }

  private boolean isStored(String text) {
    return frontEnd.cluster().rows().stream()
        .anyMatch(row -> new String(row.body().bytes(), StandardCharsets.UTF_8).contains(text));
  }
}
