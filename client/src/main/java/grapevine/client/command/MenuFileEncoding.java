package grapevine.client.command;

import grapevine.client.dialogue.Question;
import grapevine.client.text.MenuFileText;
import grapevine.client.text.MenuFileText.Spelling;
import grapevine.client.text.Screen;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Has a person say how a menu file's accents are meant, if the file does not name its encoding. */
@NullMarked
final class MenuFileEncoding {
  /** An Excel file is a ZIP archive, which begins with these bytes. */
  private static final byte[] ZIP = {'P', 'K', 3, 4};

  private MenuFileEncoding() {}

  /** False for UTF-8 and Excel, which saves sending the file twice. */
  static boolean mayBeInDoubt(Path file) {
    try (InputStream bytes = Files.newInputStream(file);
        Reader utf8 = Files.newBufferedReader(file)) {
      if (!Arrays.equals(bytes.readNBytes(ZIP.length), ZIP)) {
        utf8.transferTo(Writer.nullWriter());
      }
      return false;
    } catch (IOException notUtf8) {
      return true;
    }
  }

  /** Returns the encoding whose words the user has confirmed. */
  static String ask(UserTerminal terminal, List<Spelling> spellings) {
    Screen screen = terminal.screen();
    // With --json, the standard output has only the answer.
    MenuFileText.spellings(screen, spellings).forEach(screen.err()::println);
    if (!terminal.canAsk()) {
      throw new UsageException("nothing was imported; give the right spelling with --encoding");
    }
    Question question =
        Question.personal("Which number is spelt correctly? (or none) > ", "Type its number.");
    while (true) {
      String typed = terminal.questions().get().next(question).orElse("none").strip();
      if (typed.matches("(?i)n|no|none|q")) {
        throw new UsageException("nothing was imported; save the file as CSV UTF-8, or for Excel");
      }
      int number = typed.matches("[0-9]{1,2}") ? Integer.parseInt(typed) : 0;
      if (number >= 1 && number <= spellings.size()) {
        return spellings.get(number - 1).encoding();
      }
    }
  }
}
