package grapevine.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java reads years of up to nine digits, which have no number of milliseconds. */
class FarDatesTest {
  private static final String RESTAURANT = "/v1/restaurants/" + FakeCluster.RESTAURANT;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/slots?date=",
        "/takings?from=",
        "/orders/export?from=",
        "/ledger/export?from=",
        "/orders/search?q=pie&to="
      })
  void a_date_without_a_time_is_refused(String path) {
    String owner = frontEnd.bearer("owner", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
    for (String date : new String[] {"%2B999999999-12-31", "-999999999-01-01"}) {
      assertThat(frontEnd.get(RESTAURANT + path + date, "Authorization", owner).refusal())
          .as(date)
          .isEqualTo("400 PARAMETER_INVALID");
    }
  }
}
