package grapevine.common.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R32. */
@NullMarked
class DateGuardTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;
  private static final long START = Instant.parse("2026-01-07T12:00:00Z").toEpochMilli();

  private long clockMillis = START;
  private long nanos;
  private DateGuard guard = new DateGuard(new DateGuard.Saved(START, 0), 0);

  @Test
  void running_time_explains_any_date() {
    run(1_000 * DAY);
    assertThat(read()).isEqualTo(TrustedDate.of(START + 1_000 * DAY));
  }

  @ParameterizedTest
  @ValueSource(ints = {-730, -8, 8, 730})
  void a_jump_of_over_a_week_is_doubted_also_after_a_restart_until_the_clock_is_back(int days) {
    clockMillis += days * DAY;
    assertThat(read().allowsDeletion(0)).isFalse();
    run(100 * DAY);
    restart();
    assertThat(read()).isEqualTo(new TrustedDate(START + 100 * DAY, clockMillis));

    clockMillis -= days * DAY;
    assertThat(read().allowsDeletion(0)).isTrue();
  }

  @Test
  void smaller_jumps_add_up_across_restarts_and_waiting_does_not_end_the_doubt() {
    clockMillis += 5 * DAY;
    assertThat(read().isDoubted()).isFalse();
    restart();
    clockMillis += 5 * DAY;
    assertThat(read().isDoubted()).isTrue();
    run(100 * DAY);
    assertThat(read().isDoubted()).isTrue();
  }

  @Test
  void a_machine_that_is_switched_off_every_night_never_asks() {
    for (int day = 0; day < 365; day++) {
      run(6 * HOUR);
      restart();
      clockMillis += 18 * HOUR;
      assertThat(read().isDoubted()).isFalse();
    }
  }

  @Test
  void a_shop_that_was_off_for_a_month_needs_one_confirmation() {
    clockMillis += 31 * DAY;
    assertThat(read().isDoubted()).isTrue();
    assertThat(guard.confirm(LocalDate.of(2026, 2, 7), new Now(clockMillis, nanos))).isTrue();
    restart();
    assertThat(read().isDoubted()).isFalse();
  }

  @Test
  void the_true_date_does_not_confirm_a_wrong_clock() {
    clockMillis += 730 * DAY;
    assertThat(guard.confirm(LocalDate.of(2026, 1, 7), new Now(clockMillis, nanos))).isFalse();
    assertThat(read().isDoubted()).isTrue();
  }

  @Test
  void without_a_saved_date_the_clock_must_agree_with_all_of_the_latest_orders() {
    long future = START + 730 * DAY;
    assertThat(isDoubted(future)).isFalse();
    assertThat(isDoubted(START, START - 12 * DAY, START - 6 * DAY)).isFalse();
    assertThat(isDoubted(future, START - DAY, START)).isTrue();
    assertThat(isDoubted(future, START, future, future)).isTrue();
    assertThat(isDoubted(START, START, future, future)).isTrue();
  }

  private static boolean isDoubted(long clockMillis, Long... orderMillis) {
    return new DateGuard(DateGuard.fromOrders(List.of(orderMillis), clockMillis), 0)
        .read(new Now(clockMillis, 0))
        .isDoubted();
  }

  private void run(long millis) {
    clockMillis += millis;
    nanos += Duration.ofMillis(millis).toNanos();
    read();
  }

  private void restart() {
    nanos = 0;
    guard = new DateGuard(guard.saved(), nanos);
  }

  private TrustedDate read() {
    return guard.read(new Now(clockMillis, nanos));
  }
}
