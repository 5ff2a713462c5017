package grapevine.ordering.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.LruMaps;
import grapevine.common.security.GuestIdSigner;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.contacts.ContactKeys;
import grapevine.ordering.contacts.SetConsent;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.ThreadAndInboxIds;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.Redaction;
import grapevine.ordering.state.RowIndex;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the next rows that an erasure of any scope has to erase.
 *
 * <p>No index lists orders by age, so this class scans the rows in the order in which this member
 * executed them, and remembers the age of the oldest personal data in each block of rows. A block
 * of rows is rescanned only when its oldest personal data is due for erasure. The scan for data to
 * erase misses no row, whatever its restaurant and however late it arrived. Each instance scans one
 * database, and is not thread-safe.
 */
public final class ErasureRowFinder {
  /** How many sequence numbers a block has. */
  static final int BLOCK = 1_024;

  /** How many blocks one call reads. */
  static final int BLOCKS_MAX = 16;

  /** More orders than lie between an order and its last event. */
  private static final int ORDERS_REMEMBERED = 20_000;

  private static final long UNREAD = Long.MIN_VALUE;
  private static final long NEVER = Long.MAX_VALUE;
  private static final List<OperationKind> KINDS =
      List.of(
          OperationKind.ORDER,
          OperationKind.ORDER_EVENT,
          PostMessage.KIND,
          SetEmail.KIND,
          SetSubscription.KIND,
          SetConsent.KIND,
          OperationKind.FACT);

  /**
   * The age of the oldest personal data in each scanned block of rows. It stays valid for the same
   * database, because only a new mark of the {@link Arrivals} makes rows older, and those are read
   * again.
   *
   * @param sequence of the last row that it covers
   * @param oldestMillis by the number of the block. Blocks without personal data of orders are left
   *     out
   */
  public record BlockAges(long sequence, SortedMap<Long, Long> oldestMillis) {
    public static final BlockAges NONE = new BlockAges(0, Collections.emptySortedMap());
  }

  private final SortedMap<Long, Long> oldestMillis = new TreeMap<>();

  /** When the last orders were due, by the key of their events. It saves most look-ups. */
  private final Map<Long, Long> dueMillis = LruMaps.map(ORDERS_REMEMBERED);

  private Arrivals arrivals = Arrivals.NONE;
  private long knownSequence;
  private boolean hasRead;

  /** Empty if no block was read since the last call. */
  public Optional<BlockAges> takeNewAges() {
    if (!hasRead) {
      return Optional.empty();
    }
    hasRead = false;
    return Optional.of(new BlockAges(knownSequence, new TreeMap<>(oldestMillis)));
  }

  /** Continues where an earlier finder of this database has stopped. Call this first. */
  public void resume(BlockAges ages) {
    // A damaged disk can lose the last commit, whose rows may then come in another sequence.
    knownSequence = Math.max(0, ages.sequence() - BLOCK);
    oldestMillis.putAll(ages.oldestMillis());
  }

  /** Continues with the arrivals that an earlier finder of this database has noted. */
  public void resume(Arrivals noted) {
    arrivals = noted;
  }

  /** It changes once a day. Save it for the next finder of this database. */
  public Arrivals arrivals() {
    return arrivals;
  }

  /** Notes that all rows of this state have arrived by now. */
  void noteArrivals(CommittedState state, long trustedMillis) throws CommittedState.Outdated {
    if (arrivals.marks().isEmpty()) {
      arrivals = EarlierArrivals.in(state, trustedMillis);
    }
    long sequence = state.sequence();
    Arrivals before = arrivals;
    arrivals = before.marking(sequence, trustedMillis);
    if (!arrivals.equals(before)) {
      // The new mark can show that rows since the previous one are dated in the future.
      Long previous = arrivals.marks().lowerKey(sequence);
      oldestMillis
          .tailMap(previous == null ? 0 : previous / BLOCK)
          .replaceAll((block, millis) -> UNREAD);
    }
  }

  /** If the result has no rows and is not {@link ErasureBatch#isNone}, ask again. */
  public ErasureBatch next(ErasureScope scope, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    if (scope.beforeMillis() == null) {
      return new PersonalRowFinder(scope, state).remains(nowMillis);
    }
    noteNewRows(state.sequence());
    ErasureBatch batch = new ErasureBatch(state, nowMillis);
    Search search = new Search(scope.beforeMillis(), state, batch);
    int read = 0;
    for (Iterator<Map.Entry<Long, Long>> blocks = oldestMillis.entrySet().iterator();
        blocks.hasNext(); ) {
      Map.Entry<Long, Long> block = blocks.next();
      if (block.getValue() >= scope.beforeMillis()) {
        continue;
      }
      if (batch.isFull() || read++ == BLOCKS_MAX) {
        batch.leaveSome();
        break;
      }
      // Rows that this step takes still count, because the step can be lost.
      block.setValue(search.read(block.getKey()));
      hasRead = true;
      if (block.getValue() == NEVER) {
        blocks.remove();
      }
    }
    return batch;
  }

  private void noteNewRows(long sequence) {
    if (sequence > knownSequence) {
      for (long block = knownSequence / BLOCK; block * BLOCK < sequence; block++) {
        oldestMillis.put(block, UNREAD);
      }
      knownSequence = sequence;
    }
  }

  /**
   * One scan for rows to erase. Its methods add a row to the batch if it is due, and return the
   * time from which the row's age is measured.
   */
  private final class Search {
    private final long beforeMillis;
    private final CommittedState state;
    private final ErasureBatch batch;

    Search(long beforeMillis, CommittedState state, ErasureBatch batch) {
      this.beforeMillis = beforeMillis;
      this.state = state;
      this.batch = batch;
    }

    long read(long block) throws CommittedState.Outdated {
      long oldest = NEVER;
      for (OperationRow row : state.between(block * BLOCK, (block + 1) * BLOCK, KINDS)) {
        if (batch.isFull()) {
          batch.leaveSome();
          return UNREAD;
        }
        if (row.indexEntry().kind() == OperationKind.FACT) {
          oldest = Math.min(oldest, refusal(row));
        } else if (Redaction.changes(row)) {
          oldest = Math.min(oldest, batch.has(row) ? UNREAD : visit(row));
        }
      }
      return oldest;
    }

    private long visit(OperationRow row) throws CommittedState.Outdated {
      if (row.indexEntry().kind() == OperationKind.ORDER) {
        return order(row);
      }
      if (row.indexEntry().kind() == OperationKind.ORDER_EVENT) {
        long known = dueMillis.getOrDefault(row.indexEntry().subject(), UNREAD);
        return known >= beforeMillis
            ? known
            : partOf(
                row.as(Operation.class).map(Operation::orderId).orElse(""),
                row,
                row.indexEntry().atMillis());
      }
      Operation operation = row.as(Operation.class).orElse(null);
      if (operation instanceof PostMessage message) {
        Optional<String> orderId = ThreadAndInboxIds.orderOf(message.thread());
        return orderId.isEmpty() ? NEVER : partOf(orderId.get(), row, message.atMillis());
      }
      if (operation instanceof SetEmail email) {
        return contactOf(email.person());
      }
      if (operation instanceof SetConsent consent) {
        return contactOf(consent.person());
      }
      return operation instanceof SetSubscription push ? contactOf(push.person()) : NEVER;
    }

    /** A refused order has left only its decision, with the hash of its request. */
    private long refusal(OperationRow fact) {
      String key = fact.indexEntry().audience() == null ? "" : Fact.keyIn(fact);
      Long atMillis =
          !ForcedStorageSchema.kindOf(key).equals("decision")
              ? null
              : Json.readOwn(Fact.valueIn(fact, key), ForcedStorageSchema.DecisionFact.class)
                  .placedAtMillis();
      long sinceMillis = atMillis == null ? NEVER : dateOf(fact, atMillis);
      if (sinceMillis < beforeMillis) {
        batch.add(fact);
      }
      return sinceMillis;
    }

    /** An erased row has a new sequence number, which says nothing about its arrival. */
    private long dateOf(OperationRow row, long ownMillis) {
      return row.isErased() ? ownMillis : arrivals.dateOf(row.sequence(), ownMillis);
    }

    private long order(OperationRow order) throws CommittedState.Outdated {
      long atMillis = dateOf(order, order.indexEntry().atMillis());
      if (atMillis < beforeMillis) {
        batch.addOrder(order, atMillis);
      } else {
        dueMillis.put(IndexKeys.ofOrder(order.callId()), atMillis);
      }
      return atMillis;
    }

    /**
     * A row is as old as its order, which may be erased already. Without one, its own time counts.
     */
    private long partOf(String orderId, OperationRow row, long ownMillis)
        throws CommittedState.Outdated {
      Optional<CallId> callId = DerivedIds.callIdOf(orderId);
      Optional<OperationRow> order =
          callId.isEmpty() ? Optional.empty() : state.operation(callId.get());
      if (order.isPresent() && order.get().indexEntry().kind() == OperationKind.ORDER) {
        return order(order.get());
      }
      long sinceMillis = dateOf(row, ownMillis);
      if (sinceMillis < beforeMillis) {
        batch.add(row);
      }
      return sinceMillis;
    }

    /** A guest gives contacts only for orders. They go when the guest's last order has gone. */
    private long contactOf(String person) throws CommittedState.Outdated {
      if (!person.startsWith(GuestIdSigner.PREFIX)) {
        return NEVER;
      }
      List<OperationRow> rows = new ArrayList<>();
      long lastMillis = UNREAD;
      for (OperationKind kind : List.of(SetEmail.KIND, SetSubscription.KIND)) {
        rows.addAll(state.ofSubject(ContactKeys.ofPerson(person), kind));
      }
      ConsentRowFinder.of(person, state).visit(ListCursor.START, rows::add);
      for (OperationRow row : rows) {
        long ownMillis = Json.readOwn(row.body().bytes(), JsonNode.class).path("atMillis").asLong();
        lastMillis = Math.max(lastMillis, dateOf(row, ownMillis));
      }
      for (OperationRow order :
          state.newest(
              RowIndex.SUBJECT,
              IndexKeys.ofCustomer(person),
              OperationKind.ORDER,
              ListCursor.START,
              1)) {
        lastMillis = Math.max(lastMillis, dateOf(order, order.indexEntry().atMillis()));
      }
      if (lastMillis < beforeMillis) {
        // The facts come first, because they are found through the contacts. Of these the oldest
        // comes first, so that no address counts again that a later row has removed.
        RowPager mails =
            RowPager.listed(state, RowsByPerson.by(person))
                .filter(
                    row ->
                        row.indexEntry().kind() == OperationKind.FACT
                            && !PersonalRowFinder.isName(row));
        PersonalRowFinder.each(
            List.of(mails, PersonalRowFinder.factsOf(person, state)), batch::add);
        rows.sort(Comparator.comparingLong(OperationRow::lamport));
        for (OperationRow row : rows) {
          batch.addAfter(ConsentRowFinder.endedBy(row, state), row);
        }
      }
      return lastMillis;
    }
  }
}
