package grapevine.serve.backup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.database.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Whether a data directory is the real shop. It is kept in a file, so that it holds while the
 * storage is out of reach.
 *
 * @param generation of the backups that have stopped this shop, or the one that this shop claims
 * @param replaces the directory from whose local backups this one was restored, until that has been
 *     marked as replaced
 * @param replacedBy the directory that was restored from this one's local backups. It is a field
 *     and not a kind, because the previous release must read this file too
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Standing(
    Kind kind, long generation, @Nullable String replaces, @Nullable String replacedBy) {
  public static final Standing REAL = new Standing(Kind.REAL, 0);
  private static final String FILE = "standing.json";

  public enum Kind {
    REAL,
    /** A restore has replaced it. */
    REPLACED,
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

  public Standing(Kind kind, long generation) {
    this(kind, generation, null, null);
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
