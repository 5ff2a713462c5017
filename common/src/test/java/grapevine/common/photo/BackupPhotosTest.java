package grapevine.common.photo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupPhotosTest {
  private static final String DATABASE = "the database";

  @TempDir private Path directory;
  private Path backup;
  private String bytes;

  @BeforeEach
  void write() throws IOException {
    backup = Files.writeString(directory.resolve("backup.db"), DATABASE);
    try (BackupPhotos photos = new BackupPhotos(backup)) {
      for (String text : List.of("soup", "pizza", "cake")) {
        byte[] blob = text.getBytes(StandardCharsets.UTF_8);
        photos.add(PhotoBlob.hash(blob), blob);
      }
    }
    bytes = Files.readString(backup, StandardCharsets.ISO_8859_1);
  }

  @Test
  void the_photos_follow_the_database() throws IOException {
    assertThat(bytes).startsWith(DATABASE);
    assertThat(read(bytes)).containsExactly("soup", "pizza", "cake");
    assertThat(read(DATABASE)).isEmpty();
  }

  @Test
  void a_damaged_photo_costs_no_other() throws IOException {
    assertThat(read(bytes.replace("pizza", "pizzb"))).containsExactly("soup", "cake");
  }

  @Test
  void a_file_that_breaks_off_anywhere_gives_the_photos_before_the_break() throws IOException {
    for (int end = DATABASE.length(); end < bytes.length(); end++) {
      String part = bytes.substring(0, end);
      assertThat(read(part))
          .isEqualTo(Stream.of("soup", "pizza", "cake").filter(part::contains).toList());
    }
  }

  private List<String> read(String content) throws IOException {
    Files.writeString(backup, content, StandardCharsets.ISO_8859_1);
    List<String> found = new ArrayList<>();
    BackupPhotos.read(
        backup,
        DATABASE.length(),
        (hash, blob) -> found.add(new String(blob, StandardCharsets.UTF_8)));
    return found;
  }
}
