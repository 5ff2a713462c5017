package grapevine.serve;

import grapevine.common.machine.MachineSettings;
import grapevine.serve.host.Programs;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The service {@code grapevine}, which runs {@code serve} as an ordinary user after each boot. */
record SystemdService(ShopDirectory directory) {
  static final Path USUAL_DIRECTORY = Path.of("/var/lib/grapevine");
  static final Path OLD_OPTIONS = Path.of("/etc/grapevine");
  private static final int LOG_LINES = 8;
  private static final Pattern OLD_UNIT =
      Pattern.compile("grapevine-(frontend|replica)@[\\w-]+\\.service");

  /** Whether the Debian package's {@code serve} was started by somebody who can install it. */
  static boolean isExpected() {
    return Programs.release().equals(Programs.PACKAGE) && isRoot() && hasSystemd();
  }

  /** Whether this user can run the service, but has to ask for it. */
  static boolean needsInstall() {
    return !isExpected() && isRoot() && hasSystemd();
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static boolean hasSystemd() {
    return Files.isDirectory(Path.of("/run/systemd/system"));
  }

  /** The services of single processes that run, or are enabled. */
  static List<String> oldUnits() throws IOException, InterruptedException {
    if (!hasSystemd()) {
      return List.of();
    }
    String units =
        Programs.run(List.of("systemctl", "list-units", "--all", "--plain", "grapevine-*@*"));
    return OLD_UNIT.matcher(units).results().map(MatchResult::group).distinct().toList();
  }

  void requirePossible() throws IOException, InterruptedException {
    if (!hasSystemd()) {
      throw new ServeFailure(
          "--install needs systemd. Leave it out, and let this system start 'grapevine serve' at boot.");
    }
    if (!isRoot()) {
      throw new ServeFailure("Only root can install a service. Run the command with sudo.");
    }
    script("check");
  }

  /** The service cannot read other users' files, so it gets copies of those that options name. */
  MachineSettings withOwnFiles(MachineSettings settings) throws IOException {
    Map<String, String> copies = new TreeMap<>();
    for (Map.Entry<String, String> option : settings.options().entrySet()) {
      if (option.getKey().endsWith("-file")) {
        Path copy = directory.keepFileOf(option.getKey(), Path.of(option.getValue()));
        copies.put(option.getKey(), copy.toString());
      }
    }
    return settings.with(copies);
  }

  /** Without the package, the service runs a copy of this program. The last copy is kept. */
  void copyProgram() throws IOException, InterruptedException {
    script("copy");
  }

  /** Makes the backup before an upgrade as the service's user, and returns where it is. */
  String markBackup() throws IOException, InterruptedException {
    return script("mark");
  }

  void restartAsItIs() throws IOException, InterruptedException {
    Programs.run(List.of("systemctl", "restart", "grapevine"));
  }

  /** It changes with each start. */
  String invocation() throws IOException, InterruptedException {
    return Programs.run(List.of("systemctl", "show", "--value", "-p", "InvocationID", "grapevine"));
  }

  /** Installs the service, gives it the directory, and starts it or starts it again. */
  void restart() throws IOException, InterruptedException {
    script("restart");
  }

  /** False once its process has ended, even if systemd is about to start another. */
  boolean isRunning() throws IOException, InterruptedException {
    return Programs.run(List.of("systemctl", "show", "--value", "-p", "SubState", "grapevine"))
        .equals("running");
  }

  /** Without the lines of stack traces, which would hide the cause. */
  String lastLogLines() throws IOException, InterruptedException {
    List<String> lines =
        Programs.run(List.of("journalctl", "-q", "-u", "grapevine", "-n", "200", "-o", "cat"))
            .lines()
            .filter(line -> !line.matches("\\s*(at \\S+\\(.*|\\.\\.\\. \\d+ .*)"))
            .toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
  }

  private String script(String step) throws IOException, InterruptedException {
    String script = Programs.release().resolve("scripts/service.sh").toString();
    return Programs.run(List.of(script, step, directory.toString()));
  }
}
