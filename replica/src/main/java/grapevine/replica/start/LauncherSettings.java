package grapevine.replica.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The options that {@code launch.sh} has kept for a cluster, in the file {@code cluster.conf}
 * beside the cluster's key. A cluster that was started in another way has none.
 */
@NullMarked
public record LauncherSettings(Path file, Map<String, String> values) {
  public static final String NAME = "cluster.conf";
  public static final LauncherSettings NONE = new LauncherSettings(Path.of(NAME), Map.of());

  /**
   * @param sibling the cluster's key, or a replica manager's directory
   */
  public static LauncherSettings beside(Path sibling) {
    Path file = sibling.toAbsolutePath().normalize().resolveSibling(NAME);
    Map<String, String> values = new TreeMap<>();
    try {
      for (String line : Files.readAllLines(file)) {
        String[] pair = line.split("=", 2);
        if (pair.length == 2 && !pair[1].isEmpty()) {
          values.put(pair[0], pair[1]);
        }
      }
    } catch (IOException e) {
      return NONE;
    }
    return new LauncherSettings(file, values);
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** A setting that is 0 or 1. */
  public Optional<Boolean> isOn(String name) {
    return get(name).map(value -> !value.equals("0"));
  }
}
