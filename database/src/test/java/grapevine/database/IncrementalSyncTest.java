package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class IncrementalSyncTest {
  @TempDir Path directory;

  /** Without the lock, another program that closes the database would delete its newest commits. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void a_sync_leaves_sqlite_its_lock() throws IOException {
    Path file = directory.resolve(DatabaseFile.NAME);
    try (IncrementalSync writeback = new IncrementalSync(file);
        SqliteConnection writer = SqliteConnection.openWriter(file)) {
      Schema.create(writer);
      writer.commit();

      writeback.during(writeback::look);

      assertThat(Files.readString(Path.of("/proc/locks")))
          .containsPattern(
              ProcessHandle.current().pid()
                  + " \\S+:"
                  + Files.getAttribute(file, "unix:ino")
                  + " ");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_temporary_file_is_freed_in_pieces_and_only_after_its_owner_has_closed_it()
      throws IOException {
    long piece = IncrementalSync.FREED_BYTES_MAX;
    Path database = Files.createFile(directory.resolve(DatabaseFile.NAME));
    Files.createFile(DatabaseFile.beside(database, "-wal"));
    Path copy = directory.toRealPath().resolve("etilqs_1");
    try (IncrementalSync writeback = new IncrementalSync(database)) {
      try (RandomAccessFile owner = new RandomAccessFile(copy.toFile(), "rw")) {
        Files.delete(copy);
        owner.setLength(3 * piece);
        writeback.during(writeback::look);
        writeback.look();
        assertThat(owner.length()).isEqualTo(3 * piece);
      }

      List<Long> sizes = new ArrayList<>();
      for (int look = 0; look < 4; look++) {
        sizes.addAll(sizesOfOpen(copy));
        writeback.look();
      }

      assertThat(sizes).containsExactly(3 * piece, 2 * piece, piece);
    }
  }

  @Test
  void a_shortened_write_ahead_log_loses_no_commit_in_a_crash() throws IOException {
    Path file = directory.resolve(DatabaseFile.NAME);
    Path log = DatabaseFile.beside(file, "-wal");
    Path crashed = directory.resolve("crashed.db");
    try (SqliteConnection writer = SqliteConnection.openWriter(file)) {
      Schema.create(writer);
      writer.update("CREATE TABLE pages (bytes BLOB)");
      for (int i = 0; i < 10; i++) {
        writer.update("INSERT INTO pages VALUES (randomblob(50000))");
        writer.commit();
      }

      for (long bytes : List.of(300_000L, 100_000L)) {
        assertThat(writer.shortenWriteAheadLog(bytes)).isTrue();
        assertThat(log).hasSize(bytes);
      }
      Files.copy(file, crashed);
      Files.copy(log, DatabaseFile.beside(crashed, "-wal"));
    }

    try (SqliteConnection reopened = SqliteConnection.openWriter(crashed)) {
      assertThat(reopened.number("SELECT sum(length(bytes)) FROM pages")).isEqualTo(500_000);
    }
  }

  @Test
  void a_large_write_ahead_log_is_freed_in_pieces_also_after_a_stop() {
    long piece = IncrementalSync.FREED_BYTES_MAX;
    Path file = directory.resolve(DatabaseFile.NAME);
    File log = DatabaseFile.beside(file, "-wal").toFile();
    try (SqliteConnection writer = SqliteConnection.openWriter(file)) {
      Schema.create(writer);
      writer.update("CREATE TABLE pages AS SELECT zeroblob(" + 3 * piece + ")");
      writer.commit();
      long bytes = log.length();

      assertThat(writer.emptyWriteAheadLog(bytes, () -> log.length() < bytes)).isFalse();
      assertThat(log).hasSize(bytes - piece);

      List<Long> sizes = new ArrayList<>();
      BooleanSupplier neverStopped = () -> !sizes.add(log.length());
      assertThat(writer.emptyWriteAheadLog(log.length(), neverStopped)).isTrue();
      assertThat(sizes).containsExactly(bytes - piece, bytes - 2 * piece);
      assertThat(log).isEmpty();
    }
  }

  private static List<Long> sizesOfOpen(Path deleted) throws IOException {
    List<Long> sizes = new ArrayList<>();
    for (File descriptor : new File("/proc/self/fd").listFiles()) {
      try {
        if (Files.readSymbolicLink(descriptor.toPath()).toString().equals(deleted + " (deleted)")) {
          sizes.add(descriptor.length());
        }
      } catch (NoSuchFileException closed) {
        // Such as the descriptor that has listed the directory.
      }
    }
    return sizes;
  }
}
