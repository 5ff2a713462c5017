package grapevine.replica.photo;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.photo.PhotoBlob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the sweep deletes, and what it must keep. The files are real. */
class PhotoSweepTest {
  private static final byte[] BLOB = "a pizza".getBytes(StandardCharsets.UTF_8);
  private static final String HASH = PhotoBlob.hash(BLOB);
  private static final int WEEK = PhotoSweep.UNUSED_SWEEPS;

  @TempDir private Path data;
  private final Set<String> used = new TreeSet<>();
  private boolean isKeepingUp = true;
  private LocalPhotoStore photos;
  private PhotoSweep sweep;
  private Path file;

  @BeforeEach
  void storeOne() throws IOException {
    restart();
    photos.store(HASH, BLOB);
    file = data.resolve("photos").resolve(HASH.substring(0, 2)).resolve(HASH);
  }

  @Test
  void an_unused_photo_goes_after_a_week_of_sweeps_also_across_a_restart() {
    sweep(WEEK - 1);
    restart();
    assertThat(file).exists();

    sweep(1);
    assertThat(file).doesNotExist();
    assertThat(photos.heldCount()).isZero();
  }

  @Test
  void a_member_that_is_behind_counts_no_sweep() {
    sweep(WEEK - 2);
    isKeepingUp = false;
    sweep(5);
    isKeepingUp = true;
    sweep(1);

    assertThat(file).exists();
  }

  @Test
  void a_use_or_another_upload_begins_the_week_anew() throws IOException {
    sweep(WEEK - 1);
    photos.store(HASH, BLOB);
    sweep(WEEK - 1);
    photos.want(HASH);
    sweep(WEEK - 1);
    used.add(HASH);
    sweep(1);
    used.clear();
    sweep(2);

    assertThat(file).exists();
  }

  @Test
  void damaged_notes_delete_nothing() throws IOException {
    sweep(1);
    Files.writeString(data.resolve("photos/sweep.json"), "{\"folder\": 3, \"unu");
    restart();
    sweep(1);

    assertThat(file).exists();
  }

  @Test
  void a_round_finds_damage_that_nobody_has_read_and_removes_unfinished_files() throws IOException {
    used.add(HASH);
    Files.writeString(file, "a pizzb");
    Path unfinished = Files.writeString(file.resolveSibling(HASH + ".new"), "a pi");

    sweep(PhotoFiles.FOLDERS);

    assertThat(photos.nextDue()).contains(HASH);
    assertThat(photos.list().missing()).containsExactly(HASH);
    assertThat(unfinished).doesNotExist();
  }

  private void restart() {
    PhotoFiles files = new PhotoFiles(data);
    photos = new LocalPhotoStore(files, () -> used, bytes -> true);
    sweep = new PhotoSweep(photos, files, () -> isKeepingUp);
  }

  private void sweep(int times) {
    for (int i = 0; i < times; i++) {
      sweep.look();
    }
  }
}
