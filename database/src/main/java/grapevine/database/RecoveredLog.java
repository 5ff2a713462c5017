package grapevine.database;

import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Collects the records of the log at startup, and checks that none is missing. */
final class RecoveredLog {
  private final TreeMap<MemberId, List<LogRecord>> byOrigin = new TreeMap<>();

  /** Adds the next records of the log. */
  void add(List<LogRecord> records) {
    for (LogRecord record : records) {
      byOrigin.computeIfAbsent(record.origin(), origin -> new ArrayList<>()).add(record);
    }
  }

  /**
   * Returns the records that were not discarded, by origin and number.
   *
   * @throws DamagedRecordException a record is missing
   */
  List<LogRecord> above(VectorTimestamp floor) {
    List<LogRecord> records = new ArrayList<>();
    byOrigin.forEach((origin, run) -> addAbove(floor.get(origin), run, records));
    return records;
  }

  private static void addAbove(long floor, List<LogRecord> run, List<LogRecord> records) {
    long last = floor;
    for (LogRecord record : run) {
      if (record.dot().n() > floor) {
        if (record.dot().n() != last + 1) {
          throw new DamagedRecordException(
              "log", record.dot().toString(), "the record before it is missing");
        }
        last = record.dot().n();
        records.add(record);
      }
    }
  }
}
