package grapevine.replica.loop;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.Token;
import grapevine.replica.input.Caller;
import grapevine.replica.input.QueuedInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StandbyQueriesTest {
  private static final Caller FE1 = replies -> {};
  private static final Caller FE2 = replies -> {};
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final VirtualTime time = new VirtualTime();
  private final List<Long> released = new ArrayList<>();
  private final StandbyQueries standbys =
      new StandbyQueries(
          time.scheduler().executor("standby"), time, query -> released.add(query.call().call()));

  @Test
  void each_query_is_released_when_its_own_time_is_up() {
    hold(1);
    time.advance(MOMENT);
    hold(3);

    time.advance(StandbyQueries.HOLD.minus(MOMENT.multipliedBy(2)));
    assertThat(released).isEmpty();
    time.advance(MOMENT);
    assertThat(released).containsExactly(1L);
    time.advance(MOMENT);
    assertThat(released).containsExactly(1L, 3L);
  }

  @Test
  void only_its_own_front_end_cancels_a_query() {
    hold(1);
    hold(3);
    standbys.cancel(FE1, 1);
    standbys.cancel(FE2, 3);

    time.advance(StandbyQueries.LONG_HOLD);

    assertThat(released).containsExactly(3L);
  }

  @Test
  void after_a_cancel_that_came_too_late_queries_wait_longer() {
    hold(1);
    time.advance(StandbyQueries.HOLD);
    standbys.cancel(FE1, 1);
    hold(3);

    time.advance(StandbyQueries.LONG_HOLD.minus(MOMENT));
    assertThat(released).containsExactly(1L);
    time.advance(MOMENT);
    assertThat(released).containsExactly(1L, 3L);
  }

  @Test
  void while_cancels_stay_slow_only_the_first_query_is_answered_twice() {
    for (int call = 0; call < 100; call++) {
      hold(call);
      time.advance(StandbyQueries.HOLD.multipliedBy(2));
      standbys.cancel(FE1, call);
    }

    assertThat(released).containsExactly(0L);
  }

  @Test
  void the_wait_is_short_again_when_cancels_are_quick_or_stay_away() {
    hold(1);
    time.advance(StandbyQueries.HOLD);
    standbys.cancel(FE1, 1);
    time.advance(StandbyQueries.LONG_HOLD_PERIOD.minus(MOMENT));
    hold(3);
    standbys.cancel(FE1, 3);

    hold(5);
    time.advance(StandbyQueries.HOLD);
    hold(7);
    time.advance(StandbyQueries.HOLD);

    assertThat(released).containsExactly(1L, 5L, 7L);
  }

  @Test
  void a_query_beyond_the_limit_is_not_held() {
    for (int call = 0; call < StandbyQueries.HELD_MAX; call++) {
      assertThat(hold(call)).isTrue();
    }

    assertThat(hold(StandbyQueries.HELD_MAX)).isFalse();
  }

  private boolean hold(long call) {
    ReplicaCall query = new ReplicaCall.QueryCall(call, Token.EMPTY, Payload.EMPTY, 100);
    return standbys.hold(QueuedInput.call(query, FE1, time.nanos()));
  }
}
