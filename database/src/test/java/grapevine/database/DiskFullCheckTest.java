package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full disk and a used-up quota are waited for, a disk that fails is not. */
class DiskFullCheckTest {
  @TempDir private Path directory;

  @Test
  void a_full_device_is_known_by_what_the_system_says() {
    Throwable full = catchThrowable(() -> Files.write(Path.of("/dev/full"), new byte[1]));
    assertThat(full).isInstanceOf(IOException.class);
    assertThat(DiskFullCheck.isMissingFor(full)).isTrue();
    assertThat(DiskFullCheck.isMissingFor(new IllegalStateException("wrapped", full))).isTrue();
  }

  @Test
  void a_quota_is_one_too_and_a_failed_write_is_none() {
    IOException quota = new FileSystemException("replica.db", null, "Disk quota exceeded");
    assertThat(DiskFullCheck.isMissingFor(new UncheckedIOException(quota))).isTrue();
    assertThat(DiskFullCheck.isMissingFor(new IOException("Input/output error"))).isFalse();
    assertThat(DiskFullCheck.isMissingFor(new IOException())).isFalse();
  }

  @Test
  void a_look_leaves_nothing_behind() {
    assertThat(DiskFullCheck.isMissingIn(directory, 1 << 20)).isFalse();
    assertThat(directory).isEmptyDirectory();
    assertThat(DiskFullCheck.isMissingIn(directory.resolve("not there"), 1)).isFalse();
  }
}
