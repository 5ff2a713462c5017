package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.OperationKind;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.text.SearchKeys;
import grapevine.ordering.text.SearchTerm;
import grapevine.protocol.CallId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SearchKeys} of one row: an order, or an amendment of it. They cover all that any
 * search of orders compares: number, name, street, telephone, postcode, dishes and the restaurant's
 * name.
 */
@NullMarked
public final class OrderSearchEntry {
  /** The kinds of rows that can have an entry. */
  public static final List<OperationKind> KINDS =
      List.of(OperationKind.ORDER, OperationKind.ORDER_EVENT);

  private static final int AMENDMENT_KEY = SearchKeys.ofWhole("/amendment");

  private final ListCursor place;
  private final int[] sortedKeys;

  private OrderSearchEntry(OperationRow order, IntStream.Builder keys) {
    Long list = order.indexEntry().audience();
    if (list != null) {
      keys.add(keyOfList(list));
    }
    this.place = ListCursor.at(order);
    this.sortedKeys = keys.build().toArray();
    Arrays.sort(sortedKeys);
  }

  /** The call id of the order that this row places or amends. Empty if the row has no entry. */
  public static Optional<CallId> orderOf(OperationRow row) {
    return row.indexEntry().kind() == OperationKind.ORDER
        ? Optional.of(row.callId())
        : amendmentIn(row).flatMap(amendment -> DerivedIds.callIdOf(amendment.orderId()));
  }

  /**
   * @param order the row that {@link #orderOf} names
   */
  public static OrderSearchEntry of(OperationRow row, OperationRow order) {
    IntStream.Builder keys = IntStream.builder();
    if (row.indexEntry().kind() == OperationKind.ORDER) {
      row.as(PlaceOrder.class).ifPresent(placed -> addKeysOf(row.callId(), placed, keys));
    } else {
      keys.add(AMENDMENT_KEY);
      amendmentIn(row)
          .ifPresent(it -> addKeysOf("", it.deliverTo(), it.postcode(), it.lines(), keys));
    }
    return new OrderSearchEntry(order, keys);
  }

  /** Empty if the row is no amendment. */
  public static Optional<AmendOrder> amendmentIn(OperationRow row) {
    // Few events are amendments, and this is much quicker than parsing them all.
    return row.mentions("amend-order") ? row.as(AmendOrder.class) : Optional.empty();
  }

  /** The key that all entries of a restaurant's list of orders have. */
  static int keyOfList(long list) {
    return SearchKeys.ofWhole("/list/" + list);
  }

  /**
   * The entries whose orders can match a search. An amendment needs only one of the words, because
   * the order itself or another amendment can have the others.
   *
   * @param entriesWith gives the entries that have a key
   */
  static BitSet candidates(SearchKeys sought, IntFunction<BitSet> entriesWith) {
    BitSet withAll = sought.words().get(0).candidates(entriesWith);
    BitSet withAny = (BitSet) withAll.clone();
    for (SearchKeys.Word word : sought.words().subList(1, sought.words().size())) {
      BitSet withWord = word.candidates(entriesWith);
      withAll.and(withWord);
      withAny.or(withWord);
    }
    if (!withAny.equals(withAll)) {
      withAny.and(entriesWith.apply(AMENDMENT_KEY));
      withAll.or(withAny);
    }
    return withAll;
  }

  /** Where the order stands in its restaurant's list. */
  public ListCursor place() {
    return place;
  }

  /** Gives each key once. */
  public void eachKey(IntConsumer visitor) {
    for (int i = 0; i < sortedKeys.length; i++) {
      if (i == 0 || sortedKeys[i] != sortedKeys[i - 1]) {
        visitor.accept(sortedKeys[i]);
      }
    }
  }

  boolean isCandidate(SearchKeys sought) {
    IntFunction<BitSet> thisEntryWith =
        key -> {
          BitSet entries = new BitSet(1);
          entries.set(0, Arrays.binarySearch(sortedKeys, key) >= 0);
          return entries;
        };
    return !candidates(sought, thisEntryWith).isEmpty();
  }

  private static void addKeysOf(CallId id, PlaceOrder order, IntConsumer keys) {
    String number = OrderNumber.of(DerivedIds.orderId(Hash128.of(id)));
    keys.accept(SearchKeys.ofWhole(number));
    String words = number + " " + order.restaurantName();
    addKeysOf(words, order.deliverTo(), order.postcode(), order.lines(), keys);
  }

  private static void addKeysOf(
      String words,
      @Nullable DeliverTo to,
      @Nullable Postcode postcode,
      List<QuotedLine> lines,
      IntConsumer keys) {
    StringJoiner text = new StringJoiner(" ").add(words);
    if (to != null) {
      text.add(to.name()).add(to.line1());
    }
    lines.forEach(line -> text.add(line.name()));
    SearchTerm.addKeysOf(
        text.toString(), to == null ? null : to.phone(), Objects.toString(postcode, null), keys);
  }
}
