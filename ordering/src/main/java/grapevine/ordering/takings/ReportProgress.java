package grapevine.ordering.takings;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.ReadCache;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a report go on where its last query stopped. A report reads a day's orders in pieces, whose
 * results are cached. A query that has read its share of orders gives up, and the next one finds
 * those pieces in the cache. A piece is read again if one of its orders has changed, so the final
 * answer is that of one committed state. One instance serves one query.
 */
@NullMarked
public final class ReportProgress {
  /** What is computed from the orders of a piece. */
  enum Result {
    TAKINGS(160),
    ENTRIES(1_200),
    SHARES(600),
    /** The ids of orders whose journals grew on the day. */
    CHANGED_ORDERS(100);

    private final int bytesPerOrder;

    Result(int bytesPerOrder) {
      this.bytesPerOrder = bytesPerOrder;
    }
  }

  /**
   * Names a piece of a day.
   *
   * @param orders tells which orders it has: a {@link ListStart}, or a list of their ids
   */
  record Key(Result result, String restaurantId, BusinessDay day, Object orders) {}

  /** Where a piece begins in the list of rows with this key. */
  record ListStart(long list, ListCursor after) {}

  /**
   * @param orders how many were read for it
   * @param next where the next piece of the same list begins; null if there is none
   */
  record Piece<T>(Result result, T value, int orders, @Nullable ListCursor next) {
    int estimatedBytes() {
      return orders * result.bytesPerOrder;
    }
  }

  /** The query has read its share of orders. It is answered with an {@code UnfinishedReport}. */
  public static final class Unfinished extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unfinished() {
      super(null, null, false, false);
    }
  }

  private final @Nullable ReadCache<Key, Piece<?>> pieces;
  private int ordersLeft;

  /**
   * @param pieces null if the query reads all its orders, and so needs to keep no pieces
   */
  ReportProgress(@Nullable ReadCache<Key, Piece<?>> pieces, int ordersMax) {
    this.pieces = pieces;
    this.ordersLeft = ordersMax;
  }

  /** For a query that never gives up. */
  static ReportProgress inOneStep() {
    return new ReportProgress(null, 0);
  }

  @SuppressWarnings("unchecked") // A key's result always has the same type.
  <T> Piece<T> get(Key key, CommittedState state, ReadCache.Reading<Piece<T>> reading)
      throws CommittedState.Outdated {
    if (pieces == null) {
      return reading.read();
    }
    Optional<Piece<?>> cached = pieces.find(key, state);
    if (cached.isPresent()) {
      return (Piece<T>) cached.get();
    }
    if (ordersLeft <= 0) {
      throw new Unfinished();
    }
    Piece<?> piece = pieces.read(key, state, reading::read);
    ordersLeft -= piece.orders();
    return (Piece<T>) piece;
  }
}
