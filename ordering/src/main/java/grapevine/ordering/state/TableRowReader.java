package grapevine.ordering.state;

import grapevine.ordering.OperationKind;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;

/** Reads the rows that have been written to the database tables. */
public interface TableRowReader {
  TableRowReader NONE = new None();

  /** The sequence number of the last row written so far. */
  long sequence();

  /** False if the tables have certainly never had this call id. Reads nothing from the disk. */
  boolean mayHave(CallId callId);

  Optional<OperationRow> find(CallId callId);

  /** The rows of orders whose call ids begin with these 64 bits. */
  List<OperationRow> ordersWithPrefix(long idPrefix);

  List<OperationRow> ofSubject(long subject, OperationKind kind);

  /** An order, if it is there, and its events. */
  List<OperationRow> orderAndEvents(CallId order);

  /** The rows that come after {@code after}, the newest first. */
  List<OperationRow> newest(
      RowIndex index, long key, OperationKind kind, ListCursor after, long limit);

  boolean isAny(RowIndex index, long key);

  /** The first orders in this part of a work list. */
  List<WorkListEntry> listed(WorkListRange range, long limit);

  /** The rows of these kinds, in the sequence in which they were executed. */
  List<OperationRow> between(long after, long upTo, List<OperationKind> kinds);

  /** Searches give the same orders without an index, but read more rows. */
  OrderSearchIndex searchIndex();

  /** Tables without rows. */
  class None implements TableRowReader {
    @Override
    public OrderSearchIndex searchIndex() {
      return OrderSearchIndex.NONE;
    }

    @Override
    public long sequence() {
      return 0;
    }

    @Override
    public boolean mayHave(CallId callId) {
      return false;
    }

    @Override
    public Optional<OperationRow> find(CallId callId) {
      return Optional.empty();
    }

    @Override
    public List<OperationRow> ordersWithPrefix(long idPrefix) {
      return List.of();
    }

    @Override
    public List<OperationRow> ofSubject(long subject, OperationKind kind) {
      return List.of();
    }

    @Override
    public List<OperationRow> orderAndEvents(CallId order) {
      return List.of();
    }

    @Override
    public List<OperationRow> newest(
        RowIndex index, long key, OperationKind kind, ListCursor after, long limit) {
      return List.of();
    }

    @Override
    public boolean isAny(RowIndex index, long key) {
      return false;
    }

    @Override
    public List<WorkListEntry> listed(WorkListRange range, long limit) {
      return List.of();
    }

    @Override
    public List<OperationRow> between(long after, long upTo, List<OperationKind> kinds) {
      return List.of();
    }
  }
}
