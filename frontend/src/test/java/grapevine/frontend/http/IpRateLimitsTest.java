package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.http.IpRateLimits.Kind;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IpRateLimitsTest {
  private static final String HOME = "203.0.113.7";

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
  private final IpRateLimits limits = new IpRateLimits(nanos::get);

  @Test
  void after_a_burst_an_address_continues_at_the_lasting_rate() {
    assertThat(admitted(Kind.READ)).isEqualTo(5_000);
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThat(admitted(Kind.READ)).isEqualTo(100);
    nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
    assertThat(admitted(Kind.READ)).isEqualTo(5_000);
  }

  @Test
  void writes_and_entries_have_limits_of_their_own() {
    assertThat(admitted(Kind.ENTRY)).isEqualTo(60);
    assertThat(admitted(Kind.WRITE)).isEqualTo(300 - 60);
    assertThat(admitted(Kind.READ)).isEqualTo(5_000 - 300);
  }

  @Test
  void a_kitchens_answer_does_not_wait_behind_an_upload() {
    admitted(Kind.WRITE);

    assertThat(admitted(Kind.ANSWER)).isEqualTo(300);
  }

  @Test
  void photos_are_counted_apart_from_calls() {
    assertThat(admitted(Kind.PHOTO)).isEqualTo(20_000);
    assertThat(admitted(Kind.WRITE)).isEqualTo(300);
  }

  @Test
  void a_refusal_tells_how_long_to_wait_and_costs_nothing() {
    admitted(Kind.ENTRY);
    long early = limits.take(HOME, Kind.ENTRY);
    assertThat(early).isEqualTo(TimeUnit.SECONDS.toNanos(15));
    assertThat(limits.take(HOME, Kind.ENTRY)).isEqualTo(early);
    nanos.addAndGet(early);
    assertThat(limits.take(HOME, Kind.ENTRY)).isZero();
  }

  private int admitted(Kind kind) {
    int admitted = 0;
    while (limits.take(HOME, kind) == 0) {
      admitted++;
    }
    return admitted;
  }
}
