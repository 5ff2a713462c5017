package grapevine.replica.loop;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.time.TestClock;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.PostAuthor;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.messages.PostNotice;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class OrderIndexJobTest {
  private static final MemberId ME = new MemberId("rm1", 1);
  private static final int ROWS = 500;

  @TempDir Path directory;

  @Test
  void a_few_new_rows_are_indexed_only_when_the_updates_have_stopped() {
    TestClock clock = new TestClock();
    try (ReplicaDatabase database = ReplicaDatabase.open(directory, ME.name(), ME::incarnation)) {
      database
          .value()
          .decide(record(MemberId.FORCED, 1, new RaiseFeatureLevel(FeatureLevel.KNOWN)));
      for (int n = 1; n <= ROWS; n++) {
        database
            .value()
            .apply(record(ME, n, new PostNotice(new PostAuthor("g-ann", null, "Ann"), "Hello", n)));
      }
      OrderIndexJob job = new OrderIndexJob(database, clock);
      database.commit();

      job.look();
      assertThat(database.hasWork()).isFalse();

      clock.skip(Duration.ofMinutes(1));
      Duration pauseWithWork = job.look();
      assertThat(database.hasWork()).isTrue();
      database.commit();

      clock.skip(Duration.ofMinutes(1));
      assertThat(job.look()).isGreaterThan(pauseWithWork);
      assertThat(database.indexOrders(1, Runnable::run)).isFalse();
    }
  }

  private static LogRecord record(MemberId origin, long n, Operation operation) {
    CallId id = DerivedIds.callId(origin.name(), "k" + n).toCallId();
    Payload body = Payload.of(Json.bytes(operation));
    return new LogRecord(new Dot(origin, n), new Update(id, Token.EMPTY, n, 0, body));
  }
}
