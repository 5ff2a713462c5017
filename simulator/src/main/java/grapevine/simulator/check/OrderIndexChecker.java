package grapevine.simulator.check;

import grapevine.common.Json;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.AdjustReservation;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Value;
import grapevine.simulator.check.OrderReferenceModel.Entry;
import grapevine.simulator.disk.OpenOrderListReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Checks invariant 30: the indexed lists of open orders equal the result of a full scan of the
 * executed operations, and an order's version identifies its rows and its delivery claim. The lists
 * are compared after every start, and after every commit that changes a row or writes the tables.
 * {@link OrderCacheChecker} runs at the same times.
 */
public final class OrderIndexChecker implements Probe {
  static final String NAME = "same-as-scan";
  private static final String VERSION = "order-version";
  private static final int PAGE = 2;

  /** The lists of books and actions are slow to read, so only some comparisons look at them. */
  private static final int BOOKS_EVERY = 5;

  private final BiConsumer<OrderReferenceModel, OrderReferenceModel> changes;
  private final boolean isAfterCommits;
  private final Map<MemberId, Replica> replicas = new TreeMap<>();
  // Every list in which an order could stand, so that one too many is found in an empty list, too.
  private final Set<Long> lists = new LinkedHashSet<>();
  // Every replica manager executes the same bodies, so each is parsed only once.
  private final Map<Payload, Optional<Operation>> parsed = new LinkedHashMap<>();
  // By the hash of an order's content.
  private final Map<Long, Long> versions = new LinkedHashMap<>();
  private final Set<Long> usedVersions = new LinkedHashSet<>();
  private final PaymentIndexChecker books = new PaymentIndexChecker();
  private final OrderCacheChecker folded = new OrderCacheChecker();
  private int comparisons;

  private static final class Replica {
    private final ReplicaOrdersModel orders;

    private final List<Consumer<ReplicaOrdersModel>> uncommitted = new ArrayList<>();
    // All that was ever logged, and how much of it is committed.
    private final List<LogRecord> logged = new ArrayList<>();
    private int loggedOnDisk;
    private long digest;
    private OpenOrderListReader shown;
    private int unwrittenRows;

    Replica(ReplicaOrdersModel orders) {
      this.orders = orders;
    }
  }

  /**
   * @param changes gets each order that a commit has changed, as it was and as it is
   */
  public OrderIndexChecker(BiConsumer<OrderReferenceModel, OrderReferenceModel> changes) {
    this(changes, true);
  }

  private OrderIndexChecker(
      BiConsumer<OrderReferenceModel, OrderReferenceModel> changes, boolean isAfterCommits) {
    this.changes = changes;
    this.isAfterCommits = isAfterCommits;
  }

  /** For a run whose lists are too long to read after every commit. */
  public static OrderIndexChecker afterStartsOnly() {
    return new OrderIndexChecker((before, after) -> {}, false);
  }

  @Override
  public void joined(MemberId donor, MemberId replica) {
    Replica copy = new Replica(of(donor).orders.copy());
    copy.logged.addAll(of(donor).logged.subList(0, of(donor).loggedOnDisk));
    copy.loggedOnDisk = copy.logged.size();
    replicas.put(replica, copy);
  }

  /**
   * As {@link #joined}, for a backup. A restore also executes all records that were only logged.
   */
  public void backedUp(MemberId donor, MemberId backup) {
    joined(donor, backup);
    for (LogRecord record : of(backup).logged) {
      ofAnOrder(record).ifPresent(operation -> of(backup).orders.execute(record, operation));
    }
  }

  @Override
  public void appended(MemberId member, LogRecord record) {
    of(member).logged.add(record);
  }

  @Override
  public void shows(MemberId member, OpenOrderListReader shown) {
    Replica replica = of(member);
    replica.shown = shown;

    compare(member, replica);
  }

  @Override
  public void applied(MemberId member, LogRecord record) {
    Replica replica = of(member);

    ofAnOrder(record)
        .ifPresent(
            operation -> replica.uncommitted.add(orders -> orders.execute(record, operation)));
  }

  @Override
  public void reconciled(MemberId member, LogRecord record) {
    applied(member, record);
  }

  @Override
  public void decided(MemberId member, LogRecord record, Value.Decision decision) {
    Replica replica = of(member);

    // An adjustment is an event only when it is refused, because that cancels the order.
    ofAnOrder(record)
        .filter(
            operation ->
                ReplicaLogModel.isGranted(decision) != (operation instanceof AdjustReservation))
        .ifPresent(operation -> replica.uncommitted.add(orders -> orders.grant(record, operation)));
  }

  @Override
  public void committed(MemberId member, ReplicaStateReport state) {
    Replica replica = of(member);
    replica.loggedOnDisk = replica.logged.size();
    boolean hasChangedOrders = !replica.uncommitted.isEmpty();
    replica.uncommitted.forEach(change -> change.accept(replica.orders));
    replica.uncommitted.clear();
    boolean isChanged =
        hasChangedOrders
            || replica.digest != state.digest()
            || replica.unwrittenRows != replica.shown.unwrittenRows();
    if (isChanged && isAfterCommits) {
      replica.digest = state.digest();
      compare(member, replica);
    }
  }

  @Override
  public void crashed(MemberId member) {
    Replica replica = of(member);
    replica.uncommitted.clear();
    replica.logged.subList(replica.loggedOnDisk, replica.logged.size()).clear();
  }

  private Replica of(MemberId member) {
    return replicas.computeIfAbsent(member, any -> new Replica(new ReplicaOrdersModel(changes)));
  }

  private Optional<Operation> ofAnOrder(LogRecord record) {
    // A blank that a retired member has resubmitted can be no operation at all.
    if (record.update().requestHash() == ErasedValues.REQUEST_HASH
        && IndexEntry.of(record).kind() == OperationKind.IGNORED) {
      return Optional.empty();
    }
    return parsed.computeIfAbsent(
        record.update().operation(),
        body -> {
          Operation operation = Json.readOwn(body.bytes(), Operation.class);
          folded.add(operation);
          lists.addAll(OrderReferenceModel.listsOf(operation));
          return Optional.of(operation).filter(ReplicaOrdersModel::isOfAnOrder);
        });
  }

  private void compare(MemberId member, Replica replica) {

    replica.unwrittenRows = replica.shown.unwrittenRows();
    comparisons++;
    replica.shown.read(
        state -> {
          folded.requireSame(member, state);
          books.read(state, replica.orders);
          if (comparisons % BOOKS_EVERY == 0) {
            books.requireListed(member, state, replica.orders);
          }
          List<Long> longer = new ArrayList<>();
          for (long list : lists) {
            List<Entry> expected = replica.orders.list(list);
            List<WorkListEntry> shown = state.listed(WorkListRange.all(list), Integer.MAX_VALUE);
            requireSame(member, expected, shown);
            for (int i = 0; i < shown.size(); i++) {
              requireVersion(member, expected.get(i).content(), shown.get(i));
            }
            if (expected.size() > PAGE) {
              longer.add(list);
            }
          }
          if (!longer.isEmpty()) {
            long list = longer.get(comparisons / 2 % longer.size());
            comparePage(member, state, list, replica.orders.list(list));
          }
          return null;
        });
  }

  /** Reads the page behind the list's first order, from the one end or the other by turns. */
  private void comparePage(MemberId member, CommittedState state, long list, List<Entry> all)
      throws CommittedState.Outdated {
    boolean isNewestFirst = comparisons % 2 == 0;
    List<Entry> expected = new ArrayList<>(all);
    if (!isNewestFirst) {
      Collections.reverse(expected);
    }
    long untilMillis = isNewestFirst ? Long.MIN_VALUE : Long.MAX_VALUE;
    WorkListRange range =
        new WorkListRange(list, expected.get(0).place(), untilMillis, isNewestFirst);
    requireSame(member, expected.subList(1, 1 + PAGE), state.listed(range, PAGE));
  }

  private static void requireSame(
      MemberId member, List<Entry> expected, List<WorkListEntry> shown) {
    for (int i = 0; i < expected.size(); i++) {
      Entry entry = expected.get(i);
      WorkListEntry listing = i < shown.size() ? shown.get(i) : null;
      if (listing == null
          || listing.atMillis() != entry.place().atMillis()
          || listing.order().compareTo(entry.place().callId()) != 0
          || !Objects.equals(listing.pickUp(), entry.pickUp())) {
        throw new InvariantViolated(
            NAME,
            member
                + " must list "
                + entry
                + ", but has "
                + (listing == null ? "no more" : listing));
      }
    }
    if (shown.size() > expected.size()) {
      throw new InvariantViolated(
          NAME, member + " lists one too many: " + shown.get(expected.size()));
    }
  }

  private void requireVersion(MemberId member, long content, WorkListEntry listing) {
    Long before = versions.get(content);
    if (before != null && before != listing.version()) {
      throw new InvariantViolated(
          VERSION, member + " lists " + listing + ", but the same rows had the version " + before);
    }
    if (before == null) {
      versions.put(content, listing.version());
      if (!usedVersions.add(listing.version())) {
        throw new InvariantViolated(
            VERSION, member + " lists " + listing + ", but other rows had the same version");
      }
    }
  }
}
