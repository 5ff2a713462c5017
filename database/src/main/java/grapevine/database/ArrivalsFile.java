package grapevine.database;

import grapevine.ordering.erasure.Arrivals;
import grapevine.protocol.MemberId;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Saves the {@link Arrivals} of a database's rows. Without the file, retention estimates them from
 * the orders' dates. It names rows by their sequence numbers, so it goes when the database is
 * replaced.
 */
@NullMarked
public record ArrivalsFile(Path directory, MemberId owner) {
  static final String NAME = DatabaseFile.NAME + "-arrivals";

  record Content(long incarnation, Arrivals arrivals) {}

  public Arrivals read() {
    return file()
        .read()
        .filter(content -> content.incarnation == owner.incarnation())
        .map(Content::arrivals)
        .orElse(Arrivals.NONE);
  }

  public void write(Arrivals arrivals) {
    file().write(new Content(owner.incarnation(), arrivals));
  }

  private StateFile<Content> file() {
    return new StateFile<>(directory.resolve(NAME), Content.class);
  }
}
