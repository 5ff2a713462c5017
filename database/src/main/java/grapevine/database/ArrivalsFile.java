package grapevine.database;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.ordering.erasure.Arrivals;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the {@link Arrivals} of a database's rows. Without the file, retention estimates them from
 * the orders' dates. It names rows by their sequence numbers, so it goes when the database is
 * replaced.
 */
@NullMarked
public record ArrivalsFile(Path directory, MemberId owner) {
  static final String NAME = DatabaseFile.NAME + "-arrivals";

  private static final Logger LOG = LoggerFactory.getLogger(ArrivalsFile.class);

  record Content(long incarnation, Arrivals arrivals) {}

  public Arrivals read() {
    try {
      Content content = Json.read(Files.readAllBytes(directory.resolve(NAME)), Content.class);
      if (content.incarnation == owner.incarnation() && content.arrivals != null) {
        return content.arrivals;
      }
    } catch (NoSuchFileException e) {
      LOG.debug("{} does not exist yet", NAME);
    } catch (IOException | InvalidJsonException e) {
      LOG.warn(
          "{} in {} cannot be read, so it will be replaced: {}", NAME, directory, e.toString());
    }
    return Arrivals.NONE;
  }

  public void write(Arrivals arrivals) {
    try {
      DurableFiles.write(
          directory.resolve(NAME), Json.bytes(new Content(owner.incarnation(), arrivals)));
    } catch (IOException e) {
      LOG.warn("cannot write {} in {}, will retry tomorrow: {}", NAME, directory, e.toString());
    }
  }
}
