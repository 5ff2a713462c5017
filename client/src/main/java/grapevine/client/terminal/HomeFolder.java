package grapevine.client.terminal;

import java.nio.file.Path;
import java.util.Map;

/**
 * Finds the user's home directory. It prefers the variable HOME, which users and scripts can set
 * and the JVM ignores.
 */
public final class HomeFolder {
  private HomeFolder() {}

  public static Path of(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", "");
    return Path.of(home.startsWith("/") ? home : System.getProperty("user.home"));
  }
}
