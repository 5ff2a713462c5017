package grapevine.client.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.dialogue.Question;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The line editor, on a terminal made of two streams. */
class LineEditorTest {
  private static final Question NAME =
      Question.ofWords("Dish > ", "", List.of("Samosa", "Tikka masala"));

  @TempDir Path folder;
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

  @Test
  void tab_completes_a_name_with_spaces_in_any_case() throws IOException {
    assertThat(lines("tikka m\t\n").next(NAME).map(String::strip)).contains("Tikka masala");
  }

  @Test
  void the_end_of_input_returns_no_line() throws IOException {
    assertThat(lines("\u0004").next(NAME)).isEmpty();
  }

  @Test
  void the_history_keeps_no_personal_data() throws IOException {
    Path history = HistoryFile.in(Map.of("XDG_STATE_HOME", folder.toString()), Path.of("/"));
    HistoryFile.prepare(history);
    LineEditor lines = lines("Samosa\nAda King\n3\ncorrect horse\n");
    lines.next(NAME);
    lines.next(Question.personal("Name > ", ""));
    lines.next(NAME);
    lines.secret("Password: ");
    assertThat(Files.readAllLines(history)).containsExactly("Samosa");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
        .isEqualTo("rw-------");
    String shown = screen.toString(StandardCharsets.UTF_8);
    assertThat(shown.substring(shown.indexOf("Password: "))).doesNotContain("horse");
  }

  @Test
  void an_existing_history_becomes_unreadable_for_others() throws IOException {
    Path history = folder.resolve("history");
    Files.createFile(history);
    Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-r--r--"));
    HistoryFile.prepare(history);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
        .isEqualTo("rw-------");
  }

  private LineEditor lines(String typed) throws IOException {
    Terminal terminal =
        TerminalBuilder.builder()
            .system(false)
            .streams(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)), screen)
            .type("xterm")
            .provider("exec")
            .build();
    Path history = folder.resolve("grapevine").resolve("history");
    return new LineEditor(
        terminal, Files.exists(history) ? Optional.of(history) : Optional.empty());
  }
}
