package grapevine.common;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Flags for the JVMs that tests start. These run for seconds, so their start is their main cost.
 */
@NullMarked
public final class ShortLivedJvm {
  /**
   * The second compiler and a parallel collector would cost more than they save. Verifying the
   * bytecode takes a fifth of a start.
   */
  public static final List<String> FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  private ShortLivedJvm() {}
}
