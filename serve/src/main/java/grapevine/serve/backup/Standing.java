package grapevine.serve.backup;

import com.fasterxml.jackson.annotation.JsonIgnore;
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
 * @param generation of the backups that have stopped this shop, or the one that this shop claims
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Standing(Kind kind, long generation) {
  public static final Standing REAL = new Standing(Kind.REAL, 0);
  private static final String FILE = "standing.json";

  public enum Kind {
    REAL,
    /** A restore on another machine has replaced it. */
    REPLACED,
    /** A restore from its own local backups has replaced it. */
    REPLACED_LOCALLY,
    /** Its backups have changes that it lacks, because it was rolled back or is a clone. */
    BEHIND,
    /** The same, and it is from before the kit was revoked, so it must never take over. */
    REVOKED,
    /**
     * It was restored from an earlier backup than the operator wanted, and waits for their word.
     */
    UNCONFIRMED,
    /** It was restored with --copy. It runs, but calls nobody and makes no backups. */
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

  @JsonIgnore
  public boolean isBehind() {
    return kind == Kind.BEHIND || kind == Kind.REVOKED;
  }

  public void saveIn(Path data) throws IOException {
    DurableFiles.write(data.resolve(FILE), Json.bytes(this));
  }
}
