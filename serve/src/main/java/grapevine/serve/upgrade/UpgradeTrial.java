package grapevine.serve.upgrade;

import grapevine.replica.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The first start of a new release as the service. The script has noted that start as failed in
 * advance. So if this process ends in any way before it is ready, systemd starts the previous
 * release. Thread-safe.
 */
public final class UpgradeTrial {
  /** A release that hangs has not started either. */
  public static final Duration LENGTH_MAX = Duration.ofMinutes(8);

  private static volatile boolean isOn = System.getenv("GRAPEVINE_TRIAL") != null;

  private UpgradeTrial() {}

  public static boolean isOn() {
    return isOn;
  }

  /** Runs the whole command. After some exit codes, systemd would start nothing at all. */
  public static int around(IntSupplier command) {
    if (isOn) {
      CompletableFuture.delayedExecutor(LENGTH_MAX.toSeconds(), TimeUnit.SECONDS)
          .execute(UpgradeTrial::giveUp);
    }
    int exitCode = command.getAsInt();
    return isOn ? ExitCode.FAILED.number() : exitCode;
  }

  private static void giveUp() {
    if (isOn) {
      System.err.println("The new release is not ready after " + LENGTH_MAX.toMinutes() + " min.");
      Runtime.getRuntime().halt(ExitCode.FAILED.number());
    }
  }

  /** The machine is ready, at this feature level. */
  public static void pass(Path data, int level) throws IOException {
    new UpgradeFile(data).writeStarted(level);
    isOn = false;
  }

  /** A machine that was replaced has no way back: the previous release might open it again. */
  public static void ended(Path data, int exitCode) throws IOException {
    if (exitCode == ExitCode.RETIRED.number()) {
      new UpgradeFile(data).write(UpgradeFile.State.NONE);
      isOn = false;
    }
  }
}
