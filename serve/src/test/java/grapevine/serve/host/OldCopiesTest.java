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

    copies.deleteExpired(TrustedDate.of(NOW + 7 * DAY));
    copies.deleteExpired(new TrustedDate(NOW + 8 * DAY, NOW + 730 * DAY));
    assertThat(copies.list()).containsExactly(moved, upgraded);

    copies.deleteExpired(TrustedDate.of(NOW + 8 * DAY));
    assertThat(copies.list()).isEmpty();
    assertThat(other).exists();
  }

  @Test
  void a_copy_that_is_dated_years_ahead_goes_after_a_week_too() throws IOException {
    Path copy = dated(Files.createFile(data.resolve("before-upgrade.db")), NOW + 730 * DAY);
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW));
    assertThat(copy).exists();
    new OldCopies(data).deleteExpired(TrustedDate.of(NOW + 8 * DAY));
    assertThat(copy).doesNotExist();
  }

  private static Path dated(Path path, long millis) throws IOException {
    return Files.setLastModifiedTime(path, FileTime.fromMillis(millis));
  }
}
