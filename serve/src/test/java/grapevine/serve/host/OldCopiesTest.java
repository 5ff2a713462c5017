package grapevine.serve.host;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.upkeep.TrustedDate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class OldCopiesTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final long DAY = Duration.ofDays(1).toMillis();

  @TempDir Path data;

  @Test
  void copies_go_after_a_week_but_not_because_the_clock_has_jumped() throws IOException {
    Files.createDirectories(data.resolve("before-serve/rm1"));
    Path moved = dated(data.resolve("before-serve"), NOW);
    Path upgraded = dated(Files.createFile(data.resolve("before-upgrade.db")), NOW);
    Path other = dated(Files.createFile(data.resolve("before-upgrade.lock")), NOW);
    OldCopies copies = new OldCopies(data);

    copies.deleteExpired(TrustedDate.of(NOW));
    copies.deleteExpired(TrustedDate.of(NOW + 7 * DAY));
    copies.deleteExpired(new TrustedDate(NOW + 8 * DAY, NOW + 730 * DAY));
    assertThat(copies.list()).containsExactly(moved, upgraded);

    copies.deleteExpired(TrustedDate.of(NOW + 8 * DAY));
    assertThat(copies.list()).isEmpty();
    assertThat(other).exists();
  }

  @ParameterizedTest
  @ValueSource(ints = {-730, 730})
  void the_week_begins_when_the_shop_first_sees_a_copy_whatever_its_date(int daysAhead)
      throws IOException {
    Path copy = dated(Files.createDirectory(data.resolve("before-serve")), NOW + daysAhead * DAY);
    new OldCopies(data).deleteExpired(new TrustedDate(NOW - 30 * DAY, NOW));
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW));
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW + 7 * DAY));
    assertThat(copy).exists();
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW + 8 * DAY));
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void a_new_copy_of_the_same_name_gets_its_own_week() throws IOException {
    Path copy = dated(Files.createFile(data.resolve("before-upgrade.db")), NOW);
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW));
    dated(copy, NOW + 6 * DAY);
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW + 8 * DAY));
    assertThat(copy).exists();
  }

  private static Path dated(Path path, long millis) throws IOException {
    return Files.setLastModifiedTime(path, FileTime.fromMillis(millis));
  }
}
