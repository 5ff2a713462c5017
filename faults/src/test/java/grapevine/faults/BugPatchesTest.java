package grapevine.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The patches in {@code faults/bugs} quote the sources, and are used too seldom to be noticed. */
@NullMarked
class BugPatchesTest {
  @Test
  void every_bug_can_still_be_put_back() throws IOException, InterruptedException {
    List<Path> patches;
    try (Stream<Path> files = Files.list(Path.of("bugs").toAbsolutePath())) {
      patches = files.toList();
    }
    assertThat(patches).isNotEmpty();

    for (Path patch : patches) {
      Process git =
          new ProcessBuilder("git", "-C", "..", "apply", "--check", patch.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(git.waitFor()).as("%s: %s", patch, output).isZero();
    }
  }
}
