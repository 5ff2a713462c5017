package grapevine.frontend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.link.LinkMessage;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SendQueueTest {
  private static final int BUSY = SendQueue.BUSY_STREAMS;
  private static final LinkMessage QUERY =
      new LinkMessage.Call(new ReplicaCall.QueryCall(2, Token.EMPTY, Payload.EMPTY, 1));
  private static final LinkMessage UPDATE =
      new LinkMessage.Call(
          new ReplicaCall.UpdateCall(
              4, new Update(new CallId(1, 1), Token.EMPTY, 1, 1, Payload.EMPTY), 1));
  private static final LinkMessage STANDBY =
      new LinkMessage.Standby(new ReplicaCall.QueryCall(3, Token.EMPTY, Payload.EMPTY, 1));
  private static final LinkMessage CANCEL = new LinkMessage.Cancel(3);

  private final List<List<LinkMessage>> frames = new ArrayList<>();
  private SendQueue queue = new SendQueue((replica, frame) -> frames.add(frame), Optional.empty());

  @Test
  void with_few_streams_no_call_waits() {
    turn(0, BUSY - 1, UPDATE);
    turn(0, BUSY - 1, UPDATE);

    assertThat(frames).containsExactly(List.of(UPDATE), List.of(UPDATE));
  }

  @Test
  void no_call_to_the_replica_manager_in_the_same_process_waits() {
    shareProcess();
    queue.add("local", UPDATE);
    queue.flush(0, BUSY);
    queue.add("local", UPDATE);
    queue.flush(0, BUSY);

    assertThat(frames).containsExactly(List.of(UPDATE), List.of(UPDATE));
  }

  @Test
  void beside_a_local_replica_manager_the_other_copies_wait_for_a_whole_batch() {
    shareProcess();
    turn(100, BUSY, UPDATE);
    assertThat(queue.quietTicks(100)).isEqualTo(SendQueue.LONG_BATCH_TICKS - 1);
    turn(101, BUSY, STANDBY, CANCEL);
    turn(100 + SendQueue.LONG_BATCH_TICKS - 1, BUSY);
    assertThat(frames).isEmpty();

    turn(100 + SendQueue.LONG_BATCH_TICKS, BUSY);
    assertThat(frames).containsExactly(List.of(UPDATE, STANDBY, CANCEL));
  }

  @Test
  void the_cancel_of_a_standby_query_that_has_left_does_not_wait_for_a_batch() {
    shareProcess();
    turn(0, BUSY, STANDBY);
    turn(SendQueue.LONG_BATCH_TICKS, BUSY);
    turn(SendQueue.LONG_BATCH_TICKS, BUSY, CANCEL);
    turn(SendQueue.LONG_BATCH_TICKS + 1, BUSY);

    assertThat(frames).containsExactly(List.of(STANDBY), List.of(CANCEL));
  }

  @Test
  void a_takeaways_machine_sends_both_copies_at_once() {
    shareProcess();
    turn(0, BUSY - 1, UPDATE, STANDBY);

    assertThat(frames).containsExactly(List.of(UPDATE, STANDBY));
  }

  @Test
  void with_many_streams_updates_wait_for_their_batch_and_queries_do_not() {
    turn(0, BUSY, UPDATE);
    turn(0, BUSY, UPDATE, QUERY);
    turn(SendQueue.BATCH_TICKS - 1, BUSY, UPDATE);
    assertThat(frames).containsExactly(List.of(UPDATE), List.of(QUERY));
    assertThat(queue.quietTicks(SendQueue.BATCH_TICKS - 1)).isZero();

    turn(SendQueue.BATCH_TICKS, BUSY);
    assertThat(frames).last().isEqualTo(List.of(UPDATE, UPDATE));
    assertThat(queue.quietTicks(SendQueue.BATCH_TICKS)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void queries_wait_too_while_the_load_is_heavy() {
    long tick = SendQueue.WINDOW_TICKS;
    for (long i = 0; i < SendQueue.HEAVY_CALLS * tick; i++) {
      queue.add("rm1", QUERY);
    }
    turn(tick, BUSY, UPDATE);
    frames.clear();

    turn(tick + 1, BUSY, QUERY);
    assertThat(frames).isEmpty();
    turn(tick + SendQueue.LONG_BATCH_TICKS, BUSY);
    assertThat(frames).containsExactly(List.of(QUERY));

    turn(2 * tick, BUSY, UPDATE);
    turn(2 * tick, BUSY, QUERY);
    assertThat(frames).endsWith(List.of(UPDATE), List.of(QUERY));
  }

  @Test
  void a_cancel_goes_with_the_next_frame_or_at_the_next_tick() {
    turn(0, 0, CANCEL);
    turn(0, 0, QUERY);
    turn(0, 0, CANCEL);
    assertThat(frames).containsExactly(List.of(QUERY, CANCEL));

    turn(1, 0);
    assertThat(frames).last().isEqualTo(List.of(CANCEL));
  }

  private void shareProcess() {
    queue = new SendQueue((replica, frame) -> frames.add(frame), Optional.of("local"));
  }

  private void turn(long tick, int streams, LinkMessage... messages) {
    List.of(messages).forEach(message -> queue.add("rm1", message));
    queue.flush(tick, streams);
  }
}
