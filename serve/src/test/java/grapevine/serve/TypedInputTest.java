package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.HostPort;
import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.serve.host.StoredOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names, codes and options as people type and paste them. */
@NullMarked
class TypedInputTest {
  private static final ClusterKey KEY = ClusterKey.of("encrypted-" + "ab".repeat(32));
  private static final JoinCode CODE =
      JoinCode.issue(
          KEY,
          new HostPort("order.example.test", 7100),
          new MachineSettings(12, null, Map.of()),
          JoinCode.LIFETIME,
          0);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "order.example.test",
        " Order.Example.TEST ",
        "https://order.example.test/",
        "http://order.example.test",
        "order.example.test."
      })
  void a_name_may_be_pasted_from_a_browser_or_a_zone_file(String typed) {
    assertThat(StoredOptions.site(typed)).isEqualTo("order.example.test");
  }

  @ParameterizedTest
  @CsvSource({
    "döner.test, xn--dner-5qa.test",
    "spieß-grill.test, xn--spie-grill-83a.test",
    "HTTPS://SPIEẞ-GRILL.TEST/, xn--spie-grill-83a.test",
    "xn--spie-grill-83a.test, xn--spie-grill-83a.test",
    "βόλος.test, xn--nxasmm1c.test",
    "order.ΒΌΛΟΣ, order.xn--nxasmq6b",
    "ｄöner。test。, xn--dner-5qa.test",
    "my--döner.test, xn--my--dner-r4a.test"
  })
  void a_name_with_accents_is_the_one_that_a_browser_opens(String typed, String host) {
    assertThat(StoredOptions.site(typed)).isEqualTo(host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost", "10.0.0.1", "a.test:8443", "a.test/shop", "*.a.test", "../a"})
  void what_can_have_no_certificate_is_no_name(String typed) {
    assertThatThrownBy(() -> StoredOptions.site(typed)).hasMessageContaining("must be a host name");
  }

  @Test
  void a_code_survives_line_breaks_and_quotes() {
    String text = CODE.text();
    JoinCode read =
        JoinCode.parse("“" + text.substring(0, 40) + "\r\n  " + text.substring(40) + "”");
    assertThat(read).isEqualTo(CODE);
    assertThat(read.number()).isEqualTo(12);
    assertThat(read.toString()).doesNotContain(CODE.invitation());
  }

  @Test
  void no_part_of_a_code_passes_for_one() {
    for (int length = 0; length < CODE.text().length(); length++) {
      try {
        assertThat(JoinCode.parse(CODE.text().substring(0, length)).isFrom(KEY)).isFalse();
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageContaining("not a complete code");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--port 80a, --port must be a number",
    "--acme-directory acme.test, must be a URL that starts with https://",
    "--advertise nowhere, is not an address",
    "--old-names a.test/menu, must be up to 5 host names",
    "--join nonsense, not a complete code",
    "--catalogue demo, Unknown option",
    "--chaos, Unknown option",
    "--tls-key a.pem, Unknown option",
    "--playground, Unknown option"
  })
  void a_wrong_option_is_refused_in_one_line(String words, String message, @TempDir Path data) {
    List<String> arguments = new ArrayList<>(List.of("--data", data.toString()));
    arguments.addAll(List.of(words.split(" ")));
    StringWriter errors = new StringWriter();
    int exitCode =
        ServeMain.serve()
            .setErr(new PrintWriter(errors, true))
            .execute(arguments.toArray(String[]::new));
    assertThat(errors.toString()).contains(message).hasLineCount(1);
    assertThat(exitCode).isEqualTo(2);
    assertThat(data.resolve(MachineSettings.FILE)).doesNotExist();
  }
}
