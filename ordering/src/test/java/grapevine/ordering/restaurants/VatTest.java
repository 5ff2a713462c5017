package grapevine.ordering.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.TaxRate;
import grapevine.ordering.restaurants.Vat.Change;
import grapevine.ordering.restaurants.Vat.Subject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class VatTest {
  private static final TaxRate LOW = TaxRate.ofPercent(BigDecimal.valueOf(7)).orElseThrow();
  private static final TaxRate HIGH = TaxRate.ofPercent(BigDecimal.valueOf(19)).orElseThrow();
  private static final Change OF_SOUP =
      new Change("2027-04-01", Subject.DISH_AT_TABLE, "soup", null, LOW, null);
  private static final Change OF_LEMON =
      new Change("2027-05-01", Subject.OPTION, "tea", "lemon", LOW, null);
  private static final Vat BEFORE =
      new Vat(
          null,
          null,
          null,
          null,
          Map.of("soup", LOW, "tea", HIGH),
          null,
          Map.of(),
          List.of(
              OF_SOUP, OF_LEMON, new Change("2027-06-01", Subject.DISH, "tea", null, LOW, null)),
          Map.of("soup", HIGH),
          true);

  @Test
  void a_dish_that_is_taxed_like_another_loses_its_own_rates_but_not_those_of_its_options() {
    Vat after = withRatesLike("tea", "soup");

    assertThat(after.percents()).isEqualTo(Map.of("soup", LOW, "tea", LOW));
    assertThat(after.tablePercents()).isEqualTo(Map.of("soup", HIGH, "tea", HIGH));
    assertThat(after.changes())
        .containsExactly(
            OF_SOUP,
            OF_LEMON,
            new Change("2027-04-01", Subject.DISH_AT_TABLE, "tea", null, LOW, null));
  }

  @Test
  void a_dish_that_is_taxed_like_itself_keeps_its_rates() {
    assertThat(withRatesLike("tea", "tea")).isEqualTo(BEFORE);
  }

  private static Vat withRatesLike(String itemId, String otherId) {
    return new MenuRates(BEFORE, List.of(), MenuRates.Assigned.NONE)
        .with(
            List.of(
                new AssignRates.Assignment(TaxedItem.dish(itemId), TaxedItem.dish(otherId), null)))
        .vat();
  }
}
