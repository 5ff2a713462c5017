package grapevine.serve.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.database.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Whether a data directory is the real shop. It is kept in a file, so that it holds while the
 * storage is out of reach.
 *
 * @param generation of the shop that has replaced this one, or the one that this shop claims
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Standing(Kind kind, long generation) {
  public static final Standing REAL = new Standing(Kind.REAL, 0);
  private static final String FILE = "standing.json";

  public enum Kind {
    REAL,
    /** A restore on another machine has replaced it. */
    REPLACED,
    /**
     * It was restored from an earlier backup than the operator wanted, and waits for their word.
     */
    UNCONFIRMED,
    /** It was restored for a look. It runs, but calls nobody and makes no backups. */
    COPY
  }

  public static Standing of(Path data) throws IOException {
    try {
      return Json.read(Files.readAllBytes(data.resolve(FILE)), Standing.class);
    } catch (NoSuchFileException e) {
      return REAL;
    } catch (InvalidJsonException e) {
      throw new IOException(data.resolve(FILE) + " is damaged: " + e.getMessage(), e);
    }
  }

  public void saveIn(Path data) throws IOException {
    DurableFiles.write(data.resolve(FILE), Json.bytes(this));
  }
}
