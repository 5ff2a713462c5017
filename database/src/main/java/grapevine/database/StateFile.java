package grapevine.database;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small JSON file that lets a job go on after a restart. The job works without it too, because a
 * full disk is one of the things that it has to report. Not thread-safe.
 */
@NullMarked
public final class StateFile<T> {
  private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);

  private final Path file;
  private final Class<T> type;
  private @Nullable T written;

  public StateFile(Path file, Class<T> type) {
    this.file = file;
    this.type = type;
  }

  public Optional<T> read() {
    try {
      written = Json.read(Files.readAllBytes(file), type);
    } catch (NoSuchFileException e) {
      LOG.debug("{} does not exist yet", file);
    } catch (IOException | InvalidJsonException e) {
      LOG.warn("{} cannot be read, so it will be replaced: {}", file, e.toString());
    }
    return Optional.ofNullable(written);
  }

  /** Writes only a change. */
  public void write(T state) {
    if (!state.equals(written)) {
      written = state;
      try {
        DurableFiles.write(file, Json.bytes(state));
      } catch (IOException e) {
        LOG.warn("cannot write {}: {}", file, e.toString());
      }
    }
  }
}
