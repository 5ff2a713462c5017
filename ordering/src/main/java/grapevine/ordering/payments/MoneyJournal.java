package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.books.Entry;
import grapevine.ordering.migration.ReleasedJournal;
import grapevine.ordering.state.LamportOrdered;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * A stored fact: what forced updates did to one order's money after its sale, in the sequence of
 * their decisions. The payment record has only the newest state of each refund and dispute; the
 * journal says when each change happened. Items are only appended.
 */
public record MoneyJournal(List<Item> items) {
  public static final MoneyJournal EMPTY = new MoneyJournal(List.of());

  /** The index counts days in UTC, so that no decision depends on the rules of a time zone. */
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** The names are stored on disk, so they must never change. */
  public enum Kind {
    /** Staff or the account have decided a refund, or a lone one was made in the dashboard. */
    REFUNDED,
    /** The provider has paid so much less of a refund than was expected, or more if negative. */
    DIFFERED,
    /** Staff have repaid a failed refund. */
    REPAID,
    /** See {@link SettlePayment}. */
    SETTLED,
    // Only ReleasedJournal writes these four.
    REFUND_ONLINE,
    REFUND_BY_HAND,
    REFUND_FAILED,
    REFUND_CANCELLED,
    /** The sum that banks have taken back has changed. */
    DISPUTED,
    /**
     * An operator has cancelled a completed order, or removed dishes from it, or staff have
     * corrected its payments.
     */
    CORRECTION,
    /** An order for a later day was handed over already. */
    EARLY_SALE,
    /** See {@link IssueCreditNotes}. */
    NOTES_ISSUED,
    /** A hold that counted as paid, or a part of it, is not charged. */
    HOLD_ENDED
  }

  /**
   * @param id of the refund, or the call id of an operator's correction; empty for disputes
   * @param pence the amount of the refund or of all disputes, or what was held; else 0
   * @param atMillis null if it happened before the order had a journal, or if it has no postings
   * @param lines what a refund is for; empty for a refund by amount
   * @param seen as in {@link Cause}
   * @param method as in {@link Cause}
   * @param continuesInNextItem whether the next item is from the same update. Only in older items
   * @param entries the postings of a settlement
   */
  public record Item(
      Kind kind,
      String id,
      long pence,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long atMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RefundedLine> lines,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<Long> seen,
      @JsonInclude(JsonInclude.Include.NON_NULL) PaymentMethod method,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
          boolean continuesInNextItem,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Entry> entries) {
    public Item(Kind kind, String id, long pence, Long atMillis, List<RefundedLine> lines) {
      this(kind, id, pence, atMillis, lines, null, null, false, List.of());
    }

    public Item {
      lines = lines == null ? List.of() : List.copyOf(lines);
      entries = entries == null ? List.of() : List.copyOf(entries);
    }

    @JsonIgnore
    public boolean isRefund() {
      return kind == Kind.REFUNDED
          || kind == Kind.DIFFERED
          || kind == Kind.REPAID
          || ReleasedJournal.isReleased(this);
    }

    @JsonIgnore
    public boolean isAutomaticRefund() {
      return id.startsWith(Refund.AUTOMATIC);
    }

    Item with(Entry entry) {
      return new Item(kind, id, pence, atMillis, lines, seen, method, false, List.of(entry));
    }
  }

  /**
   * What a forced update knows about the items that it adds.
   *
   * @param atMillis as in {@link Item}, like the lines
   * @param seen the order's events that the update follows, as {@link #fingerprint} names them.
   *     They are sorted by their Lamport timestamps. Null if the update cannot change the sale.
   *     Older items can have them unsorted, or lack them
   * @param method how a debt was paid; null if nobody has said
   */
  public record Cause(
      Long atMillis, List<RefundedLine> lines, List<Long> seen, PaymentMethod method) {
    public Cause(Long atMillis, List<Long> seen) {
      this(atMillis, List.of(), seen, null);
    }

    Item item(Kind kind, String id, long pence) {
      return new Item(kind, id, pence, atMillis, lines, seen, method, false, List.of());
    }
  }

  /**
   * A stored fact, which lists an order under a restaurant and a day on which its journal grew.
   *
   * @param audience as in {@link IndexEntry}
   */
  public record Listing(String orderId, String audience) {}

  public MoneyJournal {
    items = List.copyOf(items);
  }

  public static String key(String orderId) {
    return ForcedStorageSchema.key("journal", orderId);
  }

  /**
   * The journal, with undated items for what the payment record had before journals were kept.
   *
   * @param payment null if the order has no payment record
   */
  public static MoneyJournal of(Optional<MoneyJournal> stored, Payment payment) {
    return stored.orElseGet(() -> payment == null ? EMPTY : ReleasedJournal.of(payment));
  }

  /** How an item names an event that it follows. */
  public static long fingerprint(CallId event) {
    return event.high() ^ event.low();
  }

  /** What an item stores as {@link Item#seen} if it follows these events. */
  public static List<Long> seen(List<? extends LamportOrdered> events) {
    return events.stream()
        .sorted(LamportOrdered.BY_LAMPORT)
        .map(event -> fingerprint(event.callId()))
        .toList();
  }

  /** The index keys of the listings that can have items from this span of time. */
  public static List<Long> listsOf(String restaurantId, long fromMillis, long untilMillis) {
    return LongStream.rangeClosed(dayOf(fromMillis), dayOf(untilMillis))
        .mapToObj(day -> IndexKeys.of(audience(restaurantId, day)))
        .toList();
  }

  /**
   * @param seen as in {@link Cause}
   */
  public static void addCorrection(
      String orderId,
      String restaurantId,
      String id,
      long atMillis,
      List<Long> seen,
      ForcedState state) {
    add(
        List.of(new Cause(atMillis, seen).item(Kind.CORRECTION, id, 0)),
        orderId,
        restaurantId,
        state);
  }

  /** Call it before the changed payment record is stored. The items are from one moment. */
  static void add(List<Item> added, String orderId, String restaurantId, ForcedState state) {
    if (!added.isEmpty()) {
      append(added, orderId, state);
      long day = dayOf(added.get(0).atMillis);
      state.keep(
          ForcedStorageSchema.key("journal-day", orderId, Long.toString(day)),
          new Listing(orderId, audience(restaurantId, day)));
    }
  }

  /** The item posts nothing, so no day lists the order because of it. */
  static void addIssue(String orderId, List<Long> seen, ForcedState state) {
    append(List.of(new Cause(null, seen).item(Kind.NOTES_ISSUED, "issue", 0)), orderId, state);
  }

  /** Like {@link #addIssue}, it only takes a place among the order's events. */
  public static void addEndOfHold(
      String orderId, long heldPence, List<Long> seen, ForcedState state) {
    append(List.of(new Cause(null, seen).item(Kind.HOLD_ENDED, "hold", heldPence)), orderId, state);
  }

  /** What was held until the items of {@link Kind#HOLD_ENDED}. */
  public long endedHoldPence() {
    return items.stream().filter(item -> item.kind == Kind.HOLD_ENDED).mapToLong(Item::pence).sum();
  }

  /** When the order was handed over ahead of its day; {@code Long.MAX_VALUE} if it was not. */
  public long handedOverMillis() {
    return items.stream()
        .filter(item -> item.kind == Kind.EARLY_SALE)
        .mapToLong(Item::atMillis)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** Whether nothing was added since the journal had this many items. */
  public static boolean hasVersion(int version, String orderId, ForcedState state) {
    return in(state, orderId).items.size() == version;
  }

  public static MoneyJournal in(ForcedState state, String orderId) {
    return of(
        state.find(key(orderId), MoneyJournal.class),
        state.find(Payment.key(orderId), Payment.class).orElse(null));
  }

  private static void append(List<Item> added, String orderId, ForcedState state) {
    List<Item> longer = new ArrayList<>(in(state, orderId).items);
    longer.addAll(added);
    state.keep(key(orderId), new MoneyJournal(longer));
  }

  private static long dayOf(long millis) {
    return Math.floorDiv(millis, DAY_MILLIS);
  }

  private static String audience(String restaurantId, long day) {
    return "journals/" + day + "/" + restaurantId;
  }
}
