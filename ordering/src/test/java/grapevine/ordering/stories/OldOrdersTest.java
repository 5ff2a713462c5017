package grapevine.ordering.stories;

import static grapevine.ordering.stories.CardEvent.ADD_JUICE;
import static grapevine.ordering.stories.CardEvent.HAND_OVER_WITH_TIP;
import static grapevine.ordering.stories.CardEvent.HOLD_EXPIRES;
import static grapevine.ordering.stories.CardEvent.OUTBOX_STALLS;
import static grapevine.ordering.stories.CardEvent.REFUND_IN_CASH;
import static grapevine.ordering.stories.CardEvent.REMOVE_COLA;
import static grapevine.ordering.stories.CardEvent.UPGRADE;
import static grapevine.ordering.stories.StoryShop.NOW;
import static grapevine.ordering.stories.StoryShop.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.SaleParts;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.takings.CreditNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** An order of release 0.7.0 gets today's rules for new events, and keeps its issued papers. */
@NullMarked
class OldOrdersTest {
  private static final Start START = start(Dish.JUICE, Taxing.INCLUDED);
  private static final Start TAXED = start(Dish.COLA, Taxing.TWO_ADDED);
  private static final Step[] REFUNDED = {Step.ADD, Step.HAND_OVER, Step.REFUND_ALL};
  private static final int JUICES = 4;
  private static final Correction REFUND_ALL =
      new Correction.Refunding(null, "Cold", null, null, null, null);

  @Test
  void a_new_change_after_an_old_refund_rounds_added_tax_as_for_a_new_order() {
    StoryReplica old = after(TAXED, Rules.LEVEL_11, REFUNDED);
    StoryReplica current = after(TAXED, Rules.CURRENT, REFUNDED);
    upgrade(old);

    addJuicesConcurrently(old);
    addJuicesConcurrently(current);

    assertThat(sold(old)).isEqualTo(sold(current));
    assertThat(sold(old).pence().values()).contains(JUICES * Dish.JUICE.pence);
    assertThat(Books.of(old).notes()).hasSize(1);
  }

  /** On the waiting day, the previous release must read the same books. */
  @Test
  void an_older_change_keeps_its_rounding_because_its_credit_note_is_issued() {
    StoryReplica old = after(TAXED, Rules.LEVEL_11, REFUNDED);
    addJuicesConcurrently(old);
    List<CreditNote> issued = Books.of(old).notes();

    upgrade(old);

    assertThat(sold(old).pence().values()).contains(JUICES * Dish.JUICE.pence - 1);
    assertThat(Books.of(old).notes()).isEqualTo(issued).hasSize(2);
  }

  @Test
  void a_refund_that_was_stored_after_an_older_change_leaves_no_price_and_no_tax() {
    StoryReplica old = after(TAXED, Rules.LEVEL_11, REFUNDED);
    addJuicesConcurrently(old);
    long pence = old.order().account().balance().payablePence();
    List<PaymentPart> paid = List.of(new PaymentPart(PaymentMethod.CARD_AT_DOOR, pence));
    correct(old, "paid", new Correction.OfPayments(paid, null, null), NOW);
    correct(old, "all", REFUND_ALL, NOW);

    upgrade(old);

    assertThat(sold(old).pence().values()).containsOnly(0L);
  }

  @Test
  void a_credit_note_has_the_time_of_its_refund_whatever_the_time_of_its_order() {
    StoryReplica old = after(START, Rules.LEVEL_11);
    long earlierMillis = NOW - 60_000;

    correct(old, "all", REFUND_ALL, earlierMillis);

    assertThat(Books.of(old).notes())
        .extracting(CreditNote::at)
        .containsExactly(Rfc3339.ofMillis(earlierMillis));
  }

  @Test
  void a_note_that_the_end_of_a_hold_has_put_before_a_refund_does_not_share_its_number() {
    CardStory lapsed = CardStory.continued(refundedAtTheDoor(), HOLD_EXPIRES);

    assertThat(notes(lapsed)).containsExactly("C1 150", "C3 0", "C2 150");
    assertThat(notes(CardStory.continued(lapsed, ADD_JUICE)))
        .containsExactly("C1 150", "C3 0", "C2 150", "C4 0");
  }

  @Test
  void a_hold_that_ends_after_the_upgrade_puts_no_note_before_a_refund() {
    CardStory refunded = refundedAtTheDoor();

    CardStory lapsed = CardStory.continued(refunded, UPGRADE, HOLD_EXPIRES);

    assertThat(notes(lapsed)).isEqualTo(notes(refunded)).containsExactly("C1 150", "C2 150");
  }

  @Test
  void the_note_of_a_new_change_waits_although_no_refund_has_named_any_event() {
    StoryReplica old = after(START, Rules.LEVEL_11, Step.REFUND_AMOUNT, Step.REFUND_AMOUNT);
    StoryReplica upgraded = old.copy(0);
    upgrade(upgraded);

    assertThat(new Staff(old, Facts.of(START), Books.of(old)).attempt(Step.REMOVE_COLA)).isTrue();
    assertThat(new Staff(upgraded, Facts.of(START), Books.of(upgraded)).attempt(Step.REMOVE_COLA))
        .isTrue();

    assertThat(withoutNamedEvents(upgraded).issuing()).isNotNull();
    // This change is stored, and its release has shown the note already.
    assertThat(withoutNamedEvents(old).issuing()).isNull();
  }

  private static void correct(StoryReplica replica, String id, Correction request, long atMillis) {
    OrderQuery.PreparedCorrection prepared =
        replica.ask(new OrderQuery.PrepareCorrection(Staff.QUERY, id, request, atMillis));
    replica.force(prepared.update());
  }

  /** They are sorted before the added cola, and so take a cent of QST from its refunded line. */
  private static void addJuicesConcurrently(StoryReplica replica) {
    AmendOrder prepared = Staff.amendment(replica, StoryShop.line(Dish.JUICE, JUICES));
    ObjectNode json = Json.read(Json.bytes(prepared), ObjectNode.class);
    replica.make(Json.readOwn(Json.bytes(json.put("id", "0").put("number", 1)), Operation.class));
  }

  /** The hold is not captured yet. */
  private static CardStory refundedAtTheDoor() {
    return CardStory.told(
        Rules.LEVEL_11,
        Start.Paying.CARD_HOLD,
        OUTBOX_STALLS,
        ADD_JUICE,
        HAND_OVER_WITH_TIP,
        REFUND_IN_CASH,
        REMOVE_COLA,
        REFUND_IN_CASH);
  }

  private static List<String> notes(CardStory story) {
    List<String> notes = new ArrayList<>();
    for (Entry entry : story.entries()) {
      if (entry.credit() != null) {
        notes.add("C" + entry.credit().number() + " " + entry.credit().pence());
      }
    }
    return notes;
  }

  /** The account with the journal as releases before 0.6.0 wrote it. */
  private static OrderAccount withoutNamedEvents(StoryReplica replica) {
    List<MoneyJournal.Item> items =
        replica.order().account().journal().items().stream()
            .map(it -> new MoneyJournal.Item(it.kind(), it.id(), it.pence(), NOW, it.lines()))
            .toList();
    return replica.order().progress().account(Optional.of(new MoneyJournal(items)));
  }

  private static Start start(Dish extra, Taxing taxing) {
    return new Start(Start.Channel.WEBSITE, false, Start.Paying.IDEAL, 1, extra, taxing);
  }

  private static StoryReplica after(Start start, Rules rules, Step... steps) {
    StoryReplica replica = StoryShop.accept(start, rules);
    replica.make(
        new OrderCommand(ORDER, null, ActorRole.RESTAURANT, OrderCommandKind.PREPARE, null, NOW));
    take(replica, start, steps);
    return replica;
  }

  private static void take(StoryReplica replica, Start start, Step... steps) {
    for (Step step : steps) {
      assertThat(new Staff(replica, Facts.of(start), Books.of(replica)).attempt(step)).isTrue();
      replica.runOutbox();
    }
  }

  private static void upgrade(StoryReplica replica) {
    replica.force(new RaiseFeatureLevel(FeatureLevel.KNOWN));
  }

  private static SaleParts sold(StoryReplica replica) {
    return replica.order().account().account().sold();
  }
}
