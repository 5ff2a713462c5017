package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.machine.MachineSettings;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options that {@code serve} stores for its replica manager and its front end. */
@NullMarked
class MachineOptionsTest {
  @Test
  void serve_takes_every_released_option() {
    assertThat(ServeMain.serve().getCommandSpec().optionsMap())
        .containsKeys(
            """
            --acme-directory --advertise --contact --country --disk-reserve --fan-out --fsa-url
            --http-port --level-max --mail-password-file --mail-server --mail-user --no-expiry
            --overpass-url --peers --port --postcodes-url --providers --scrub-rows --stripe-key-file
            --stripe-url --stripe-webhook-secret-file --time-zone --trusted-proxy --url
            """
                .split("\\s+"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --fan-out       | many               | Invalid value for option '--fan-out': 'many' is not an int
          --fan-out       | 0                  | --fan-out must be a number from 1 to 9
          --no-expiry     | maybe              | Invalid value for option '--no-expiry': 'maybe' is not a boolean
          --peers         | rm2=a:1,rm2=b:1    | --peers names 'rm2', which is this replica manager or is listed twice
          --time-zone     | Europe/Madrid      | --time-zone needs --country
          --providers     | ${sys:user.home}$$ | --providers must be offline, auto or live, not '${sys:user.home}$$'
          --providers     | --help             | --providers must be offline, auto or live, not '--help'
          --mail-user     | shop               | --mail-user and --mail-password-file need --mail-server
          --trusted-proxy | 10.0.0.1,nowhere   | --trusted-proxy:
          --url           | ftp://a.test       | --url must start with http:// or https://
          """)
  void a_wrong_stored_option_is_refused_in_one_line(
      String option, String value, String message, @TempDir Path data) throws IOException {
    ShopDirectory directory = new ShopDirectory(data);
    directory.createKeyIfMissing();
    directory.save(new MachineSettings(1, null, Commands.freePorts()).with(Map.of(option, value)));
    StringWriter errors = new StringWriter();

    int exitCode =
        ServeMain.serve().setErr(new PrintWriter(errors, true)).execute("--data", data.toString());

    assertThat(errors.toString()).startsWith("grapevine serve: " + message).hasLineCount(1);
    assertThat(exitCode).isEqualTo(2);
  }
}
