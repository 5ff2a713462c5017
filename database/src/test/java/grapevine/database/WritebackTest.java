package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class WritebackTest {
  @TempDir Path directory;

  /** Without the lock, another program that closes the database would delete its newest commits. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void a_sync_leaves_sqlite_its_lock() throws IOException {
    Path file = directory.resolve(DatabaseFile.NAME);
    try (Writeback writeback = new Writeback(file);
        SqliteConnection writer = SqliteConnection.openWriter(file)) {
      Schema.create(writer);
      writer.commit();

      writeback.during(() -> writeback.look().isZero());

      assertThat(Files.readString(Path.of("/proc/locks")))
          .containsPattern(
              ProcessHandle.current().pid()
                  + " \\S+:"
                  + Files.getAttribute(file, "unix:ino")
                  + " ");
    }
  }
}
