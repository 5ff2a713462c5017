package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LauncherOptionsTest {
  @Test
  void options_and_numbers_come_in_any_order() {
    LauncherOptions options =
        parse("2 --port=9000 5 --playground --detach --tls-key key.pem 0 --data=a=b");

    assertThat(options.mode).isEqualTo("detach");
    assertThat(options.data).isEqualTo("a=b");
    assertThat(options.clients).isZero();
    assertThat(options.settings)
        .isEqualTo(
            Map.of(
                "frontends",
                "2",
                "replicas",
                "5",
                "port",
                "9000",
                "chaos",
                "2",
                "tls_key",
                "/here/key.pem"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --port | --port needs a value
          --data --stop | --data needs a value
          --port 65337 | --port must be a number from 1024 to 65336, not '65337'
          01 | the number of front ends must be a number from 1 to 9, not '01'
          1 100 | the number of replica managers must be a number from 1 to 99, not '100'
          1 1 1 1 | at most three numbers: front ends, replica managers, clients
          1 1 1 --clients 2 | give the number of clients once, as the third number or with --clients
          --stop --status | --status cannot be combined with --stop
          --json | --json needs --status
          --release old | --release needs --upgrade
          --stop --fresh | --stop can only be combined with --data
          --retire rm1 2 | --retire can only be combined with --data
          """)
  void a_wrong_command_line_is_explained(String line, String message) {
    assertThatThrownBy(() -> parse(line)).hasMessage(message);
  }

  private static LauncherOptions parse(String line) {
    return new LauncherOptions(Path.of("/here"), line.split(" "));
  }
}
