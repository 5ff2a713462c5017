package grapevine.ordering.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.MapForcedState;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An upgrade can find many surprises in old orders, and their owner needs to hear that once. */
@NullMarked
class OldSurpriseAlertTest {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final ForcedState state = new MapForcedState(new HashMap<>());
  private int orders;

  @Test
  void old_surprises_alert_each_restaurant_once_a_day() {
    assertThat(isAlerted("vine", null, 1)).isTrue();
    assertThat(isAlerted("vine", null, DAY_MILLIS)).isFalse();
    assertThat(isAlerted("oak", null, DAY_MILLIS)).isTrue();
    assertThat(isAlerted("vine", null, DAY_MILLIS + 1)).isTrue();
  }

  @Test
  void a_new_report_is_not_silenced_by_old_surprises() {
    var unknown = new ProviderStatus.Refunded("auto-1", 100, Refund.State.DONE, 2);
    ProviderStatus status = ProviderStatus.taken("cs_1", "pi_1", 500, List.of(unknown), List.of());

    assertThat(isAlerted("vine", null, 1)).isTrue();
    assertThat(isAlerted("vine", status, 2)).isTrue();
  }

  /** Reports on another old order with a stopped refund, as the reconciliation does. */
  private boolean isAlerted(String restaurantId, @Nullable ProviderStatus status, long atMillis) {
    String id = DerivedIds.orderId(new Hash128(1, ++orders));
    Payment old =
        Payment.of(id, restaurantId, new CheckoutParameters(id, "", 500, "Vine", "/", 0, 0))
            .plus(new Refund("cold", 100, Refund.State.STOPPED, "Cold", 0));
    state.keep(Payment.key(id), old);
    state.keep(
        ForcedStorageSchema.levelKey(), new ForcedStorageSchema.LevelFact(FeatureLevel.SURPRISES));

    new RecordProviderStatus(id, status, List.of(), false, atMillis).decide(state);

    assertThat(state.find(Payment.key(id), Payment.class)).get().matches(Payment::isUnsettled);
    return state.get(SurpriseAlert.key(id)).isPresent();
  }
}
