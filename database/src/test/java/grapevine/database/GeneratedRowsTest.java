package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.codec.MalformedMessageException;
import grapevine.common.fuzz.Fuzz;
import grapevine.common.fuzz.ProtocolValues;
import grapevine.ordering.Operation;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the log has stored, and what others have sent to be stored, whatever it is. */
class GeneratedRowsTest {
  private static final int ROUNDS = 1_500;

  @TempDir private Path directory;

  private static LogBatch batch(ProtocolValues some) {
    return new LogBatch(
        new Timestamps(
            some.timestamp(),
            some.timestamp(),
            some.timestamp(),
            some.natural(),
            some.natural(),
            some.natural(),
            some.natural()),
        some.several(
            4,
            () ->
                some.natural() % 2 == 0
                    ? new LogBatch.FullRecord(some.record())
                    : new LogBatch.Stub(some.dot(), some.dot())),
        some.several(3, some::record),
        some.several(5, some::dot));
  }

  private static String operation(SplittableRandom random) {
    Universe universe = new Universe(random);
    return Json.text(
        OperationKinds.make(
            universe.pick(OperationKinds.all()), universe, universe.pick(Universe.CALLS)));
  }

  @Test
  void batches() {
    Fuzz.bytes(ROUNDS, random -> batch(new ProtocolValues(random)).encode())
        .drive(
            LogBatch::decode,
            MalformedMessageException.class,
            (bytes, batch) -> assertThat(LogBatch.decode(batch.encode())).isEqualTo(batch));
  }

  @Test
  void operations() {
    Fuzz.texts(ROUNDS, GeneratedRowsTest::operation)
        .drive(
            json -> Json.read(json, Operation.class),
            InvalidJsonException.class,
            (json, operation) ->
                assertThat(Json.read(Json.bytes(operation), Operation.class)).isEqualTo(operation));
  }

  /** An exception would stop one replica manager after the other. */
  @Test
  void operations_that_nobody_understands_are_executed_all_the_same() {
    AtomicLong causal = new AtomicLong();
    AtomicLong forced = new AtomicLong();
    try (ReplicaDatabase database = Samples.open(directory)) {
      Fuzz.texts(ROUNDS, GeneratedRowsTest::operation)
          .drive(
              json -> {
                boolean isForced = json.length() % 2 == 0;
                long n = (isForced ? forced : causal).incrementAndGet();
                LogRecord record =
                    Samples.record(
                        isForced ? MemberId.FORCED : Samples.ME,
                        n,
                        isForced + " " + n,
                        n,
                        Payload.of(json));
                Samples.execute(database, record);
                return record;
              },
              Fuzz.Never.class,
              (json, record) -> assertThat(isExecuted(database, record)).isTrue());
    }
  }

  private static boolean isExecuted(ReplicaDatabase database, LogRecord record) {
    return record.origin().equals(MemberId.FORCED)
        ? database.value().decision(record.callId()).isPresent()
        : database.executedOperations().find(record.callId()).isPresent();
  }
}
