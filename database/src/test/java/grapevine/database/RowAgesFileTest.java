package grapevine.database;

import static grapevine.database.Samples.ME;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.erasure.ErasureRowFinder.BlockAges;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowAgesFileTest {
  private static final BlockAges AGES =
      new BlockAges(5_000, new TreeMap<>(Map.of(0L, 7L, 4L, -9L)));

  @TempDir Path directory;
  private RowAgesFile file;

  @BeforeEach
  void write() {
    file = new RowAgesFile(directory, ME);
    file.write(AGES);
  }

  @Test
  void only_the_member_that_wrote_it_reads_it() {
    MemberId later = new MemberId(ME.name(), ME.incarnation() + 1);

    assertThat(file.read()).isEqualTo(AGES);
    assertThat(new RowAgesFile(directory, later).read()).isEqualTo(BlockAges.NONE);
  }

  @Test
  void a_changed_or_cut_file_knows_nothing() throws IOException {
    Path path = directory.resolve(RowAgesFile.NAME);
    byte[] whole = Files.readAllBytes(path);
    for (int at = 0; at < whole.length; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      Files.write(path, changed);
      assertThat(file.read()).isEqualTo(BlockAges.NONE);

      Files.write(path, Arrays.copyOf(whole, at));
      assertThat(file.read()).isEqualTo(BlockAges.NONE);
    }
  }

  @Test
  void it_goes_when_a_snapshot_replaces_the_database() throws IOException {
    Files.createFile(directory.resolve(DatabaseFile.NAME + ".new"));

    SnapshotInstall.finish(directory);

    assertThat(file.read()).isEqualTo(BlockAges.NONE);
  }
}
