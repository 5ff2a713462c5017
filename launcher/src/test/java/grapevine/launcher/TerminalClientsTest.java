package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How several clients share one terminal. */
@NullMarked
class TerminalClientsTest {
  @ParameterizedTest
  @CsvSource({
    "2, 80, 24, windows",
    "2, 160, 40, windows",
    "2, 161, 24, even-horizontal",
    "2, 80, 46, even-vertical",
    "4, 161, 46, tiled",
    "5, 161, 46, windows"
  })
  void clients_get_panes_only_if_each_is_readable(
      int clients, int columns, int lines, String layout) {
    assertThat(TerminalClients.paneLayout(clients, columns, lines).orElse("windows"))
        .isEqualTo(layout);
  }
}
