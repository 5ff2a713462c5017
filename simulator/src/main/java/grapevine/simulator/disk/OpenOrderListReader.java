package grapevine.simulator.disk;

import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.OperationRow;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads the lists of open orders from the committed state of a simulated disk, using the production
 * code.
 */
public interface OpenOrderListReader {
  <T> T read(CommittedStateSource.Reading<T> reading);

  /** How many rows wait to be written to the tables. Always 0 on a disk that has no tables. */
  default int unwrittenRows() {
    return 0;
  }

  /** Every row, if the disk can list them; else none. Only right while no transaction is open. */
  default List<OperationRow> allRows() {
    return List.of();
  }

  static OpenOrderListReader inMemory(Supplier<CommittedState> newest) {
    return new OpenOrderListReader() {
      @Override
      public <T> T read(CommittedStateSource.Reading<T> reading) {
        try {
          return reading.of(newest.get());
        } catch (CommittedState.Outdated impossible) {
          throw new IllegalStateException("there are no tables to be outdated", impossible);
        }
      }
    };
  }
}
