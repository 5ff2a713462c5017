package grapevine.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CallTest {
  @Test
  void only_reports_get_more_time_than_other_calls() {
    String vine = "/v1/restaurants/vine";
    assertThat(
            List.of(
                vine + "/takings?from=2026-01-01",
                vine + "/takings/xero",
                vine + "/ledger/export",
                vine + "/statements/2026-01",
                vine + "/orders/export",
                "/v1/statements/2026-01"))
        .allMatch(path -> Call.get(path).needsReport());
    assertThat(List.of("/v1/restaurants/takings", vine + "/orders", vine + "/menu?q=/ledger"))
        .noneMatch(path -> Call.get(path).needsReport());
  }
}
