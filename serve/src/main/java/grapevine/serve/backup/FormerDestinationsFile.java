package grapevine.serve.backup;

import grapevine.common.upkeep.FormerDestinations;
import grapevine.database.StateFile;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Keeps this machine's {@link FormerDestinations} through restarts. Thread-safe. */
@NullMarked
public final class FormerDestinationsFile {
  static final String NAME = "former-destinations.json";

  private final StateFile<FormerDestinations> file;
  private FormerDestinations known;

  FormerDestinationsFile(Path data) {
    file = new StateFile<>(data.resolve(NAME), FormerDestinations.class);
    known = file.read().orElse(FormerDestinations.NONE);
  }

  public synchronized FormerDestinations get() {
    return known;
  }

  public synchronized void update(UnaryOperator<FormerDestinations> change) {
    FormerDestinations next = change.apply(known);
    if (!next.equals(known)) {
      file.write(next);
      known = next;
    }
  }
}
