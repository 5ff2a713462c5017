package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.port.HeldPort;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code serve --status} while the front end does not listen. */
@NullMarked
class StatusDuringStartTest {
  private final HeldPort closed = new HeldPort();
  private final MachineSettings settings =
      new MachineSettings(
          1, null, Map.of("--port", "" + closed.number(), "--advertise", closed.address()));
  private ShopDirectory directory;

  @BeforeEach
  void found(@TempDir Path data) throws IOException {
    directory = new ShopDirectory(data);
    directory.createKeyIfMissing();
    directory.save(settings);
  }

  @AfterEach
  void releasePort() {
    closed.close();
  }

  @Test
  @SuppressWarnings("try") // the lock is only held
  void a_shop_whose_process_runs_is_said_to_be_starting() throws IOException {
    try (FileChannel unused = directory.lock().orElseThrow()) {
      assertThat(failureOfStatus()).contains("The shop is starting").doesNotContain("Start it");
    }
  }

  @Test
  void a_shop_without_a_process_has_to_be_started() {
    assertThat(failureOfStatus()).contains("The shop does not answer", "Start it");
  }

  @Test
  void a_script_gets_json_about_a_stopped_shop_too() {
    StringWriter output = new StringWriter();
    int exitCode =
        ServeMain.serve()
            .setOut(new PrintWriter(output, true))
            .execute("--status", "--json", "--data", directory.toString());

    JsonNode status = Json.read(output.toString(), JsonNode.class);
    assertThat(status.path("machine").asText()).isEqualTo("m1");
    assertThat(status.path("active").asBoolean(true)).isFalse();
    assertThat(status.path("error").asText()).contains("does not answer", "Start it");
    assertThat(exitCode).isEqualTo(1);
  }

  @Test
  void there_is_no_report_while_only_the_replica_manager_is_ready() throws IOException {
    StatusReport report = new StatusReport(directory, settings, "");
    MachineStatus ready = new MachineStatus("m1", "", true, List.of(), List.of(), null, null, null);

    assertThatIOException().isThrownBy(() -> report.text(ready));
  }

  @Test
  void a_machine_that_copies_the_data_has_a_report_without_its_front_end() throws IOException {
    MachineStatus copying =
        new MachineStatus("m1", "", false, List.of("m2"), List.of(), null, null, null);

    assertThat(new StatusReport(directory, settings, "").text(copying))
        .startsWith("m1 is still copying the shop's data.")
        .contains("m2 does not answer");
  }

  private String failureOfStatus() {
    StringWriter errors = new StringWriter();
    int exitCode =
        ServeMain.serve()
            .setErr(new PrintWriter(errors, true))
            .execute("--status", "--data", directory.toString());
    assertThat(exitCode).isEqualTo(1);
    return errors.toString();
  }
}
