package grapevine.serve.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds out whether Debian or Ubuntu installs its security updates by itself. */
public final class SecurityUpdates {
  public static final String COMMAND =
      "apt-get install unattended-upgrades && dpkg-reconfigure unattended-upgrades && systemctl enable --now apt-daily.timer apt-daily-upgrade.timer";

  private SecurityUpdates() {}

  /** Empty on other systems, and without systemd, as in a container. */
  public static Optional<Boolean> areAutomatic() throws InterruptedException {
    if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
      return Optional.empty();
    }
    try {
      String settings = Programs.run(List.of("apt-config", "dump", "APT::Periodic"));
      String timer =
          Programs.run(
              List.of(
                  "systemctl", "show", "--value", "-p", "ActiveState", "apt-daily-upgrade.timer"));
      return Optional.of(
          Files.exists(Path.of("/usr/bin/unattended-upgrade"))
              && timer.equals("active")
              && areTurnedOn(settings));
    } catch (IOException | ServeFailure e) {
      return Optional.empty();
    }
  }

  /**
   * @param settings as {@code apt-config dump} prints them; an interval of 0 means never
   */
  static boolean areTurnedOn(String settings) {
    return settings.lines().noneMatch(line -> line.equals("APT::Periodic::Enable \"0\";"))
        && hasInterval(settings, "Update-Package-Lists")
        && hasInterval(settings, "Unattended-Upgrade");
  }

  private static boolean hasInterval(String settings, String name) {
    return settings.lines().anyMatch(it -> it.matches("APT::Periodic::" + name + " \"(?!0?\").*"));
  }
}
