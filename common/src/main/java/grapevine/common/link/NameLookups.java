package grapevine.common.link;

import java.security.Security;
import org.jspecify.annotations.NullMarked;

/** How a server's JVM looks up the names of its peers. */
@NullMarked
public final class NameLookups {
  private NameLookups() {}

  /**
   * The JVM remembers a failed lookup for ten seconds. One that fails during an outage would keep a
   * link down that much longer. Call this before the first lookup, which fixes the setting.
   */
  public static void forgetFailures() {
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }
}
