package grapevine.benchmark.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class MeasureScriptTest {
  /** With the keys of an earlier run, Grapevine answers retries and places no orders. */
  @Test
  void every_run_has_a_number_of_its_own_for_its_keys(@TempDir Path work) throws Exception {
    String threeRuns =
        """
        work=$1 here=compare copies=3
        declare -A children
        . compare/measure.sh
        url_of() { echo unused; }
        wrk() { echo "${*: -1}" >>"$work/numbers"; }
        for connections in 1 64 64; do run_load grapevine place "$connections" 1; done
        """;
    Process bash = new ProcessBuilder("bash", "-c", threeRuns, "bash", work.toString()).start();
    assertThat(bash.waitFor()).isZero();
    assertThat(Files.readAllLines(work.resolve("numbers"))).containsExactly("1", "2", "3");
  }
}
