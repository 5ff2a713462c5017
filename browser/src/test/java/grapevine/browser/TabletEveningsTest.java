package grapevine.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.Json;
import grapevine.database.ClusterRestore;
import grapevine.protocol.MemberId;
import java.io.BufferedReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the seeded evenings of tablets/schedules.js in Node, against a real cluster. With {@code
 * -Dgrapevine.evenings=N}, it plays N of them, from the seed in {@code grapevine.seed}.
 *
 * <p>The evenings have cuts, wrong dates, reloads, a restore, a cash-up elsewhere and a cook who
 * cheats. Each dish must be cooked once, each drawer must match, and each discrepancy must be
 * listed with its author.
 */
@NullMarked
class TabletEveningsTest {
  private static final int EVENINGS = Integer.getInteger("grapevine.evenings", 25);
  private static final int FIRST_SEED = Integer.getInteger("grapevine.seed", 1);

  /** So many shops share a cluster. */
  private static final int BATCH = 100;

  private static final List<String> SCRIPTS =
      List.of(
          "../offline/clock-rules.js",
          "../offline/log-rules.js",
          "../offline/order-id.js",
          "../offline/queue-rules.js",
          "../offline/requests.js",
          "../offline/tablet-log.js",
          "../offline/tap-queue.js",
          "../printing/print-rules.js",
          "../printing/spooler.js",
          "../shared/hash.js",
          "../shared/dish-steps.js",
          "../shared/stations.js");

  @TempDir private Path folder;

  @Test
  void each_dish_is_cooked_once_each_drawer_matches_and_each_departure_has_its_author()
      throws Exception {
    List<String> violations = new ArrayList<>();
    for (int done = 0; done < EVENINGS; done += BATCH) {
      violations.addAll(play(FIRST_SEED + done, Math.min(BATCH, EVENINGS - done), code -> code));
    }
    assertThat(violations).isEmpty();
  }

  /**
   * The date changes twice, and a restore makes the tablet send a sale from between the changes.
   */
  @ParameterizedTest
  @ValueSource(ints = {197, 726})
  void a_sale_keeps_the_time_that_its_tablet_heard_after_it(int seed) throws Exception {
    assertThat(play(seed, 1, code -> code)).isEmpty();
  }

  /** The date is put forward by a day, and a restore makes the tablet send an open sale again. */
  @ParameterizedTest
  @ValueSource(ints = {111059, 111327})
  void t5_a_wrong_date_does_not_make_an_open_sale_count_as_handed_over(int seed) throws Exception {
    assertThat(play(seed, 1, code -> code)).isEmpty();
  }

  /** In these evenings, a sale is made after the backup, and is cancelled around the restore. */
  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void t5_a_cancelled_sale_stays_cancelled_after_a_restore(int seed) throws Exception {
    assertThat(play(seed, 1, code -> code)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '"',
      textBlock =
          """
          a finished order is printed @ && !order.takenOffline?.finished @ ""
          a dish is cooked twice @ isLate: isLate(job.sent, job.claim.at) @ isLate: false
          a drawer does not match @ ...timeOf(stamp, readClock()) @ agoMillis: 0
          a sale or its void is lost @ new Set(answer.missing) @ []
          a departure is not listed with its author @ author: stamp.author, @ ""
          a tablet keeps a customer’s details @ [...others, next] @ [...others, tap]
          a sale or its void is lost @ Boolean(sale || tap.endsSale) @ false
          """)
  void a_planted_bug_is_caught(String promise, String right, String wrong) throws Exception {
    assertThat(play(1, 5, code -> code.replace(right, wrong)))
        .anyMatch(line -> line.endsWith(promise));
  }

  private List<String> play(int first, int count, UnaryOperator<String> change) throws Exception {
    Path batch = Files.createDirectory(folder.resolve("from-" + first));
    Process node =
        NodeProgram.schedules("tablets", SCRIPTS, change, batch)
            .start(
                Json.text(
                    Map.of(
                        "first",
                        first,
                        "count",
                        count,
                        "credential",
                        RunningCluster.KEY.linkCredential())));
    List<String> violations = new ArrayList<>();
    RunningCluster cluster = new RunningCluster(() -> batch.resolve("old"), 1, 1).started();
    try (BufferedReader lines = node.inputReader(UTF_8);
        Writer answers = node.outputWriter(UTF_8)) {
      cluster.setTimeOfDay(
          cluster.clock().instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(24 + 17)));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("? ")) {
          cluster = afterRequest(line.substring(2), cluster, batch);
          answers.append(cluster.frontEnd(1) + " " + cluster.clock().millis() + "\n").flush();
        } else {
          violations.add(line);
        }
      }
      assertThat(node.waitFor()).as(Files.readString(batch.resolve("errors"))).isZero();
    } finally {
      node.destroy();
      cluster.close();
    }
    return violations;
  }

  private RunningCluster afterRequest(String request, RunningCluster cluster, Path batch)
      throws Exception {
    Path backup = batch.resolve("backup.db");
    if (request.equals("restore")) {
      cluster.close();
      ClusterRestore.prepare(backup, batch.resolve("prepared.db"))
          .plant(batch.resolve("new/rm1"), new MemberId("rm1", 77));
      RunningCluster restored = new RunningCluster(() -> batch.resolve("new"), 1, 1);
      restored.setTimeOfDay(cluster.clock().instant());
      return restored.started();
    }
    if (request.equals("back-up")) {
      cluster.backUp("rm1", backup);
    } else {
      cluster.setTimeOfDay(
          cluster
              .clock()
              .instant()
              .plusMillis(Long.parseLong(request.substring("skip ".length()))));
    }
    return cluster;
  }
}
