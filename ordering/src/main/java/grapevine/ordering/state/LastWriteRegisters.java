package grapevine.ordering.state;

import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads last-write-wins registers. A register's value is its newest row by (Lamport timestamp, call
 * id), which the index lists first.
 */
public record LastWriteRegisters(CommittedState committed) {
  /**
   * How many rows are read to find a register's newest one. Some can belong to other registers with
   * the same fingerprint.
   */
  private static final int NEWEST = 3;

  /**
   * @param isAsked whether a row belongs to this register, and not to another with the same
   *     fingerprint
   */
  public <T extends Operation> Optional<T> newest(
      Class<T> type, long register, OperationKind kind, Predicate<T> isAsked)
      throws CommittedState.Outdated {
    return newestRow(type, register, kind, isAsked).map(ValueWithRow::value);
  }

  /** A restaurant's choice that every order needs. */
  public static <T extends Operation> Optional<T> remembered(
      Class<T> type,
      OperationKind kind,
      Function<T, String> restaurantOf,
      String restaurantId,
      CommittedState committed)
      throws CommittedState.Outdated {
    return committed.cached(
        kind.label() + "/" + restaurantId,
        () ->
            new LastWriteRegisters(committed)
                .newest(
                    type,
                    kind.register(restaurantId),
                    kind,
                    set -> restaurantOf.apply(set).equals(restaurantId)));
  }

  /** A register's value and the row that has it. */
  public record ValueWithRow<T>(T value, OperationRow row) {
    /** Whether this was written after another register. */
    public boolean isNewerThan(ValueWithRow<?> other) {
      long lamport = row.indexEntry().atMillis();
      long others = other.row.indexEntry().atMillis();
      return lamport == others ? row.callId().compareTo(other.row.callId()) > 0 : lamport > others;
    }
  }

  public <T extends Operation> Optional<ValueWithRow<T>> newestRow(
      Class<T> type, long register, OperationKind kind, Predicate<T> isAsked)
      throws CommittedState.Outdated {
    return committed.newest(RowIndex.SUBJECT, register, kind, ListCursor.START, NEWEST).stream()
        .flatMap(row -> row.as(type).map(value -> new ValueWithRow<>(value, row)).stream())
        .filter(written -> isAsked.test(written.value))
        .findFirst();
  }
}
