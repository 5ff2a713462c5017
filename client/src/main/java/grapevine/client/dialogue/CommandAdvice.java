package grapevine.client.dialogue;

import grapevine.common.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the commands that the dialogue advises, ready to be pasted. They repeat this client's
 * options, because with another session the user is another guest, who would order a second time.
 *
 * @param program what the user types to start Grapevine, such as {@code ./grapevine}
 * @param frontEnds the value of {@code --front-end}; empty if it was not given
 * @param session the value of {@code --session}; null if it was not given
 */
@NullMarked
public record CommandAdvice(String program, List<String> frontEnds, @Nullable Path session) {
  private static final String CONTINUED = " \\";

  /** A command for this client's guest. It is broken only where a shell joins it again. */
  List<String> lines(String command, int width) {
    List<String> options = new ArrayList<>();
    if (!frontEnds.isEmpty()) {
      options.add(frontEndOption());
    }
    if (session != null) {
      options.add("--session " + ShellWord.of(session.toAbsolutePath()));
    }
    List<String> lines = new ArrayList<>();
    String line = "  " + command;
    for (String option : options) {
      if (line.length() + 1 + option.length() + CONTINUED.length() > width) {
        lines.add(line + CONTINUED);
        line = "    " + option;
      } else {
        line += " " + option;
      }
    }
    lines.add(line);
    return lines;
  }

  String frontEndOption() {
    return "--front-end " + ShellWord.of(String.join(",", frontEnds));
  }
}
