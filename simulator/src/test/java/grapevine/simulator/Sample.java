package grapevine.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A part of what takes long to run, another one for each commit, so that the test command is quick.
 * With {@code -Pall-seeds} everything runs.
 */
public final class Sample {
  /** One in so many. */
  public static final int SHARE = Boolean.getBoolean("grapevine.all") ? 1 : 32;

  private Sample() {}

  public static <T> List<T> of(List<T> all) {
    return IntStream.range(0, all.size())
        .filter(i -> i % SHARE == turn())
        .mapToObj(all::get)
        .toList();
  }

  /** From 0 to {@link #SHARE}, exclusive. */
  public static int turn() {
    return Math.floorMod(commit().hashCode(), SHARE);
  }

  /** Empty outside a checkout. */
  private static String commit() {
    Path git = Path.of("").toAbsolutePath().resolveSibling(".git");
    try {
      if (!Files.exists(git.resolve("HEAD"))) {
        return "";
      }
      String head = Files.readString(git.resolve("HEAD")).strip();
      Path ref = git.resolve(head.replaceFirst("^ref: ", ""));
      return Files.exists(ref) ? Files.readString(ref).strip() : head;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
