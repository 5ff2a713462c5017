package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static org.assertj.core.api.Assertions.assertThatCode;

import grapevine.protocol.Effect;
import grapevine.protocol.Gossip;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import org.junit.jupiter.api.Test;

/** R12. */
class GossipInFlightCheckerTest {
  private final ReplicaScript rm1 = new ReplicaScript(new GossipInFlightChecker(), "rm1").open();

  private ReplicaScript push(long sequence) {
    return rm1.emit(new Effect.Send("rm2", gossip(Gossip.Kind.PUSH, "rm1", sequence)));
  }

  private ReplicaScript answered(long sequence) {
    return rm1.receive(gossip(Gossip.Kind.ANSWER, "rm2", sequence));
  }

  private static Gossip gossip(Gossip.Kind kind, String sender, long sequence) {
    VectorTimestamp nothing = VectorTimestamp.ZERO;
    return new Gossip(
        kind,
        ReplicaScript.member(sender),
        ReplicaScript.member("rm9"),
        sequence,
        nothing,
        nothing,
        nothing,
        0,
        List.of());
  }

  @Test
  void the_next_follows_an_answer_or_a_long_silence() {
    assertThatCode(
            () -> {
              push(1);
              answered(1);
              push(2).ticks(50);
              push(3);
            })
        .doesNotThrowAnyException();
  }

  @Test
  void a_second_message_in_flight_is_caught() {
    push(1).ticks(20);
    assertViolates("one-in-flight", () -> push(2));
  }

  @Test
  void the_answer_to_an_older_message_does_not_count() {
    push(1);
    answered(1);
    push(2);
    answered(1);
    assertViolates("one-in-flight", () -> push(3));
  }

  @Test
  void messages_to_another_peer_and_answers_do_not_count() {
    assertThatCode(
            () -> {
              push(1).emit(new Effect.Send("rm3", gossip(Gossip.Kind.PUSH, "rm1", 1)));
              rm1.emit(new Effect.Send("rm2", gossip(Gossip.Kind.ANSWER, "rm1", 7)));
            })
        .doesNotThrowAnyException();
  }

  @Test
  void each_change_of_the_link_allows_one_more_message() {
    push(1).link("rm2", true);
    assertThatCode(() -> push(2)).doesNotThrowAnyException();
    assertViolates("one-in-flight", () -> push(3));
  }

  @Test
  void a_new_process_has_no_message_in_flight() {
    assertThatCode(
            () -> {
              push(1).crash().open();
              push(1);
            })
        .doesNotThrowAnyException();
  }
}
