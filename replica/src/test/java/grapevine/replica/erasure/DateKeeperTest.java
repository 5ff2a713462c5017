package grapevine.replica.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R32, across restarts. */
@NullMarked
class DateKeeperTest {
  @TempDir Path data;
  private final VirtualTime time = new VirtualTime();
  private final List<Long> orderDates = List.of(time.millis());

  @Test
  void a_doubt_and_its_confirmation_both_outlast_a_restart() throws IOException {
    assertThat(start(List.of()).read().isDoubted()).isFalse();
    jump(31);
    assertThat(start(List.of()).read().isDoubted()).isTrue();
    assertThat(start(List.of()).read().isDoubted()).isTrue();

    start(List.of()).confirm(LocalDate.ofInstant(time.instant(), ZoneOffset.UTC));
    assertThat(start(orderDates).read().isDoubted()).isFalse();
  }

  @Test
  void the_orders_stand_in_for_a_file_that_is_missing_or_damaged() throws IOException {
    jump(730);
    assertThat(start(orderDates).read().isDoubted()).isTrue();
    Files.writeString(data.resolve(DateKeeper.FILE), "{");
    assertThat(start(orderDates).read().isDoubted()).isTrue();
  }

  private DateKeeper start(List<Long> orders) {
    return new DateKeeper(data, () -> orders, time);
  }

  private void jump(int days) {
    time.setInstant(time.instant().plus(Duration.ofDays(days)));
  }
}
