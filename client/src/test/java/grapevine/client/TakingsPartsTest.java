package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The lines of the takings report add up to its total. */
class TakingsPartsTest extends ClientTestBase {
  private static final String EMPTY_LEDGER = "\"ledger\":{\"totals\":{}},";

  private void show(String fields) {
    String takings =
        """
        {"from":"2026-12-01","to":"2026-12-01","orders":2,"totalPence":9139,"tipPence":150,%s\
        "deliveryFeePence":200,"discountPence":500,"services":[],"dishes":[],"money":{}}""";
    client.respond(takings.formatted(fields));
    assertThat(client.runFirst("takings", "r-1")).isZero();
  }

  @Test
  void every_part_is_shown() {
    show(EMPTY_LEDGER + "\"serviceFeePence\":199,");
    assertThat(client.out)
        .containsSubsequence(
            "91.39",
            "Dishes",
            "90.90",
            "Delivery fees",
            "2.00",
            "Service fees",
            "1.99",
            "Tips",
            "1.50",
            "Vouchers",
            "-\u00a35.00");
  }

  @Test
  void each_offer_has_its_cost() {
    show(EMPTY_LEDGER + "\"offers\":[{\"name\":\"Free naan\",\"discountPence\":300}],");
    assertThat(client.out).containsSubsequence("Offers and vouchers", "5.00", "Free naan", "3.00");
  }

  @Test
  void each_rate_has_gross_net_and_vat() {
    show(
        """
        "ledger":{"totals":{"grossPence":1535,"taxPence":135,"unratedPence":250,"tipPence":150,\
        "rates":[{"rate":13.5,"grossPence":1135,"netPence":1000,"taxPence":135}]}},""");
    assertThat(client.out)
        .containsSubsequence(
            "after refunds", "15.35", "13.5%", "11.35", "10.00", "1.35", "No stated rate", "2.50");
  }

  @Test
  void the_ledger_comes_first_with_the_till_the_drivers_and_each_rate() {
    show(
        """
        "ledger":{"cashInTillPence":2000,"drivers":[{"id":"dev","name":"Dev","owesPence":700}],\
        "totals":{"grossPence":1385,"taxPence":135,"unratedPence":100,"tipPence":150,\
        "rates":[{"rate":13.5,"grossPence":1135,"netPence":1000,"taxPence":135}]},\
        "days":[{"day":"2026-11-30"},{"day":"2026-12-01","cashInTillPence":2000,\
        "cashedUpAt":"2026-12-01T23:00:00Z","countedCashPence":1950}]},""");
    assertThat(client.out)
        .containsSubsequence(
            "Net takings", "13.85", "Cash in the till", "20.00", "Owed by Dev", "7.00")
        .contains("2026-12-01 is cashed up. The till was \u00a30.50 short.")
        .doesNotContain("2026-11-30")
        .containsSubsequence("Total VAT", "1.35", "2 completed orders");
  }

  @Test
  void the_tills_differences_are_added_up_without_a_day_that_was_not_counted() {
    show(
        """
        "ledger":{"totals":{},"days":[{"day":"2026-11-29","cashInTillPence":900,"cashedUpAt":"2026-11-29T23:00:00Z"},\
        {"day":"2026-11-30","cashInTillPence":100,"cashedUpAt":"2026-11-30T23:00:00Z","countedCashPence":120},\
        {"day":"2026-12-01","cashInTillPence":2000,"cashedUpAt":"2026-12-01T23:00:00Z","countedCashPence":1950}]},""");

    assertThat(client.out)
        .contains("2026-11-29 is cashed up. The till was not counted.")
        .containsPattern("Till differences in all +-\u00a30.30");
  }

  @Test
  void a_service_fee_of_nothing_has_no_line() {
    show(EMPTY_LEDGER + "\"serviceFeePence\":0,");
    assertThat(client.out).contains("Dishes").doesNotContainIgnoringCase("service fees");
  }
}
