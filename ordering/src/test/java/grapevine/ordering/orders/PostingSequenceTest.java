package grapevine.ordering.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.MemberId;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Seed 12100848: a removal was retried, and its first attempt arrived after the refund for it. */
@NullMarked
class PostingSequenceTest {
  private static final OrderProgress.Event HAND_OVER =
      event(
          1, 20, new OrderCommand("o", null, ActorRole.COURIER, OrderCommandKind.DELIVER, null, 0));
  private static final OrderProgress.Event FIRST_ATTEMPT =
      event(
          2,
          10,
          new RemoveOrderItems(
              "o", List.of(new RemoveOrderItems.RemainingQuantity(0, 1)), null, 0, null));
  private static final OrderProgress.Event NEW_FIRST_ATTEMPT =
      event(2, 10, ((RemoveOrderItems) FIRST_ATTEMPT.operation()).madeAt(FeatureLevel.KNOWN));
  private static final PostingSequence.Step REFUND = new PostingSequence.Journalled(0, null);

  @Test
  void events_keep_the_sequence_in_which_a_refund_has_named_them() {
    assertThat(steps(true))
        .containsExactly(
            new PostingSequence.Causal(HAND_OVER),
            new PostingSequence.Causal(FIRST_ATTEMPT),
            REFUND);
  }

  @Test
  void the_events_that_an_unsorted_item_names_follow_their_lamport_timestamps() {
    assertThat(steps(false))
        .containsExactly(
            new PostingSequence.Causal(FIRST_ATTEMPT),
            new PostingSequence.Causal(HAND_OVER),
            REFUND);
  }

  @Test
  void a_new_event_of_an_old_order_keeps_the_sequence_in_which_it_was_named() {
    List<OrderProgress.Event> events = List.of(HAND_OVER, NEW_FIRST_ATTEMPT);

    assertThat(steps(events, List.of(itemAfter(MoneyJournal.Kind.NOTES_ISSUED, events)), false))
        .containsExactly(
            new PostingSequence.Causal(HAND_OVER),
            new PostingSequence.Causal(NEW_FIRST_ATTEMPT),
            new PostingSequence.Journalled(0, null));
  }

  @Test
  void a_new_refund_of_an_old_order_fixes_the_sequence_of_its_old_events() {
    List<OrderProgress.Event> events = List.of(HAND_OVER, FIRST_ATTEMPT);

    assertThat(steps(events, List.of(itemAfter(MoneyJournal.Kind.REFUNDED, events)), false))
        .isEqualTo(steps(true));
  }

  @Test
  void a_new_event_follows_an_old_refund_that_names_no_events() {
    MoneyJournal.Item old =
        new MoneyJournal.Item(MoneyJournal.Kind.REFUND_ONLINE, "re_1", 307, 0L, List.of());

    assertThat(steps(List.of(NEW_FIRST_ATTEMPT), List.of(old), false))
        .containsExactly(REFUND, new PostingSequence.Causal(NEW_FIRST_ATTEMPT));
  }

  @Test
  void an_event_stays_behind_a_correction_that_a_refund_has_named_before_it() {
    OrderProgress.Event correction =
        event(
            3,
            25,
            new RemoveOrderItems(
                "o", List.of(new RemoveOrderItems.RemainingQuantity(1, 0)), null, 0, true));
    MoneyJournal.Item item =
        new MoneyJournal.Item(
            MoneyJournal.Kind.CORRECTION, PostingSequence.idOf(correction), 0, 0L, List.of());
    List<OrderProgress.Event> events = List.of(HAND_OVER, correction, FIRST_ATTEMPT);

    assertThat(steps(events, List.of(item, refundAfter(events)), true))
        .containsExactly(
            new PostingSequence.Causal(HAND_OVER),
            new PostingSequence.Journalled(0, correction),
            new PostingSequence.Causal(FIRST_ATTEMPT),
            new PostingSequence.Journalled(1, null));
  }

  private static List<PostingSequence.Step> steps(boolean areOlderItemsSorted) {
    List<OrderProgress.Event> events = List.of(HAND_OVER, FIRST_ATTEMPT);
    return steps(events, List.of(refundAfter(events)), areOlderItemsSorted);
  }

  private static List<PostingSequence.Step> steps(
      List<OrderProgress.Event> events,
      List<MoneyJournal.Item> items,
      boolean areOlderItemsSorted) {
    return new PostingSequence(events, new MoneyJournal(items), true, areOlderItemsSorted)
        .steps(PaymentState.NOT_ONLINE, OrderStatus.COMPLETED);
  }

  private static MoneyJournal.Item refundAfter(List<OrderProgress.Event> events) {
    return itemAfter(MoneyJournal.Kind.REFUND_ONLINE, events);
  }

  private static MoneyJournal.Item itemAfter(
      MoneyJournal.Kind kind, List<OrderProgress.Event> events) {
    List<Long> seen = events.stream().map(PostingSequence::nameOf).toList();
    return new MoneyJournal.Item(kind, "auto-1", 307, 0L, List.of(), seen, null, false, List.of());
  }

  private static OrderProgress.Event event(long id, long lamport, OrderEvent operation) {
    Dot dot = new Dot(new MemberId("rm1", 1), id);
    return new OrderProgress.Event(new CallId(id, 0), lamport, dot, 0, operation);
  }
}
