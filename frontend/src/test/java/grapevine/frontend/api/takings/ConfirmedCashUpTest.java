package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.takings.MoveTillCash;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cash-up records the difference that its screen showed, or is refused. */
@NullMarked
class ConfirmedCashUpTest {
  private static final String MONDAY = "2027-01-11";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private BurgerShop oak;

  @BeforeEach
  void sellABurger() {
    oak = new BurgerShop(frontEnd);
    oak.sell("CASH", oak.burger);
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.FLOOR, FeatureLevel.KNOWN})
  void a_sale_in_cash_after_the_question_stops_it_and_one_by_card_does_not(int level) {
    frontEnd.cluster().hasLevel(level);
    oak.sell("CASH", oak.cola);

    assertThat(cashUp(MONDAY, 700).refusal()).isEqualTo("409 TILL_CHANGED");
    assertThat(oak.ledger().at("/days/0").has("cashedUpAt")).isFalse();

    oak.sell("CARD_AT_DOOR", oak.cola);
    assertCorrect(cashUp(MONDAY, 1000), 1000);
    assertCorrect(cashUp(MONDAY, 1000), 1000);
  }

  @Test
  void cash_that_is_paid_out_just_before_the_decision_stops_it() {
    MoveTillCash lemons =
        new MoveTillCash(oak.shop.id(), MONDAY, -135, "Lemons", "owner", frontEnd.nowMillis());
    frontEnd.cluster().beforeNextDecision(() -> frontEnd.cluster().force(lemons));

    assertThat(cashUp(MONDAY, 700).refusal()).isEqualTo("409 TILL_CHANGED");

    assertCorrect(cashUp(MONDAY, 565), 565);
  }

  @Test
  void a_sale_after_the_cash_up_is_expected_in_the_next_days_till() {
    assertCorrect(cashUp(MONDAY, 700), 700);
    oak.sell("CASH", oak.cola);
    oak.shop.setClock("2027-01-12T15:00:00Z");

    assertThat(cashUp("2027-01-12", 0).refusal()).isEqualTo("409 TILL_CHANGED");
    assertCorrect(cashUp("2027-01-12", 300), 300);
  }

  @Test
  void a_till_that_has_paid_out_of_its_float_is_correct_with_a_negative_count() {
    frontEnd
        .cluster()
        .force(
            new MoveTillCash(oak.shop.id(), MONDAY, -1200, "Gas", "owner", frontEnd.nowMillis()));

    assertCorrect(cashUp(MONDAY, -500), -500);
  }

  @Test
  void a_second_tab_with_another_count_is_told_that_the_day_is_closed() {
    done(cashUp(MONDAY, 700));

    assertThat(cashUp(MONDAY, 650).refusal()).isEqualTo("409 ALREADY_CASHED_UP");
  }

  /** Confirms that the till is correct, with this much in it. */
  private HttpAnswer cashUp(String day, int pence) {
    return Person.account(frontEnd, "owner", Role.RESTAURANT)
        .post(
            "/v1/restaurants/" + oak.shop.id() + "/cash-ups",
            "{'day':'%s','countedCashPence':%d,'expectedCashPence':%d}"
                .formatted(day, pence, pence));
  }

  private static void assertCorrect(HttpAnswer answer, int pence) {
    JsonNode day = done(answer).at("/ledger/days/0");
    assertThat(day.path("cashInTillPence").asInt()).isEqualTo(pence);
    assertThat(day.path("countedCashPence").asInt()).isEqualTo(pence);
  }
}
