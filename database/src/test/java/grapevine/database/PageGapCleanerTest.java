package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R29: random changes split and merge pages, and then the file is searched for deleted rows. */
class PageGapCleanerTest {
  private static final Pattern MARK = Pattern.compile("<[0-9]{6}>");

  @TempDir Path directory;
  private final List<Long> living = new ArrayList<>();
  private long inserted;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("slow")
  void no_copy_of_a_deleted_row_is_left_and_no_other_row_is_harmed(long seed) throws IOException {
    Random random = new Random(seed);
    try (PageGapCleaner gaps = new PageGapCleaner(file());
        SqliteConnection writer = created();
        SqliteConnection reader = SqliteConnection.openReader(file())) {
      writer.clearAfterCheckpoints(gaps);
      gaps.markClean();
      for (int round = 0; round < 4; round++) {
        change(writer, random, 3);
        // An open read lets checkpoints move only a part of the log.
        reader.number("SELECT count(*) FROM row");
        change(writer, random, 2);
        reader.rollback();
        writer.gather();

        assertThat(gaps.isClean()).isTrue();
        assertThat(deletedButFound()).isEmpty();
      }
    }
    assertWhole();
  }

  @Test
  void a_rewrite_makes_a_file_clean_that_was_not() throws IOException {
    try (PageGapCleaner gaps = new PageGapCleaner(file());
        SqliteConnection writer = created()) {
      writer.clearAfterCheckpoints(gaps);
      writer.number("PRAGMA secure_delete = false");
      change(writer, new Random(1), 10);
      assertThat(gaps.isClean()).isFalse();

      writer.number("PRAGMA secure_delete = true");
      writer.vacuum(() -> false);
      gaps.markClean();
      change(writer, new Random(2), 10);
      writer.gather();

      assertThat(gaps.isClean()).isTrue();
      assertThat(deletedButFound()).isEmpty();
    }
    assertWhole();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("slow")
  void secure_delete_alone_leaves_copies_and_clearing_all_pages_removes_them(long seed)
      throws IOException {
    try (SqliteConnection writer = created()) {
      change(writer, new Random(seed), 20);
    }
    assertThat(deletedButFound()).isNotEmpty();

    try (PageGapCleaner gaps = new PageGapCleaner(file())) {
      assertThat(gaps.clearAll()).isTrue();
    }

    assertThat(deletedButFound()).isEmpty();
    assertWhole();
  }

  @Test
  void a_checkpoint_by_another_program_is_noticed() {
    try (PageGapCleaner gaps = new PageGapCleaner(file());
        SqliteConnection writer = created();
        SqliteConnection other = SqliteConnection.openWriter(file())) {
      writer.clearAfterCheckpoints(gaps);
      gaps.markClean();

      other.gather();
      change(writer, new Random(1), 1);
      writer.gather();

      assertThat(gaps.isClean()).isFalse();
    }
  }

  @Test
  void a_file_with_auto_vacuum_is_left_alone() throws IOException {
    try (SqliteConnection writer = created()) {
      change(writer, new Random(1), 5);
      writer.update("PRAGMA auto_vacuum = INCREMENTAL");
      writer.commit();
      writer.vacuum(() -> false);
    }
    byte[] before = Files.readAllBytes(file());

    try (PageGapCleaner gaps = new PageGapCleaner(file())) {
      assertThat(gaps.clearAll()).isFalse();
    }

    assertThat(file()).hasBinaryContent(before);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void clearing_leaves_sqlite_its_lock() throws IOException {
    try (PageGapCleaner gaps = new PageGapCleaner(file());
        SqliteConnection writer = created()) {
      writer.clearAfterCheckpoints(gaps);
      gaps.markClean();
      writer.gather();

      long process = ProcessHandle.current().pid();
      assertThat(Files.readString(Path.of("/proc/locks")))
          .containsPattern(process + " \\S+:" + Files.getAttribute(file(), "unix:ino") + " ");
    }
  }

  private SqliteConnection created() {
    SqliteConnection writer = SqliteConnection.openWriter(file());
    writer.update("CREATE TABLE row (id INTEGER PRIMARY KEY, key TEXT, body TEXT)");
    writer.update("CREATE INDEX row_by_key ON row (key)");
    writer.commit();
    return writer;
  }

  /** Each row is filled with its mark. Some are larger than a page, and some grow or shrink. */
  private void change(SqliteConnection writer, Random random, int commits) {
    for (int commit = 0; commit < commits; commit++) {
      int insertedPercent = 40 + random.nextInt(50);
      for (int n = 0; n < 300; n++) {
        int repeats = 1 + random.nextInt(random.nextInt(20) == 0 ? 700 : 150);
        if (living.isEmpty() || random.nextInt(100) < insertedPercent) {
          long id = 100_000 + ++inserted * 7_919 % 900_000;
          String key = random.nextInt() + mark(id).repeat(1 + random.nextInt(40));
          writer.update("INSERT INTO row VALUES (?, ?, ?)", id, key, mark(id).repeat(repeats));
          living.add(id);
        } else if (random.nextInt(4) == 0) {
          long id = living.get(random.nextInt(living.size()));
          writer.update("UPDATE row SET body = ? WHERE id = ?", mark(id).repeat(repeats), id);
        } else {
          long id = living.remove(random.nextInt(living.size()));
          writer.update("DELETE FROM row WHERE id = ?", id);
        }
      }
      writer.commit();
      writer.checkpointFrom(random.nextInt(400));
    }
  }

  private Set<String> deletedButFound() throws IOException {
    String content = Files.readString(file(), StandardCharsets.ISO_8859_1);
    Set<String> found = new TreeSet<>();
    MARK.matcher(content).results().forEach(mark -> found.add(mark.group()));
    living.forEach(id -> found.remove(mark(id)));
    return found;
  }

  private void assertWhole() {
    try (SqliteConnection reader = SqliteConnection.openReader(file())) {
      assertThat(reader.all(row -> row.getString(1), "PRAGMA integrity_check")).containsOnly("ok");
      String whole = "SELECT id FROM row WHERE replace(body, '<' || id || '>', '') = ''";
      assertThat(reader.all(row -> row.getLong(1), whole + " ORDER BY id"))
          .isEqualTo(living.stream().sorted().toList());
    }
  }

  private static String mark(long id) {
    return "<" + id + ">";
  }

  private Path file() {
    return directory.resolve(DatabaseFile.NAME);
  }
}
