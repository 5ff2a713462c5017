package grapevine.serve.move;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.HostPort;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.net.Http;
import grapevine.replica.start.LauncherSettings;
import grapevine.serve.host.Programs;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Data that something other than this {@code serve} has made, and how it was run.
 *
 * @param options as {@code replica} and {@code frontend} were given them, with {@code --port}
 * @param demoOption empty if its options do not say whether it is the demo
 * @param ports that its processes may be listening on
 * @param stopCommand empty if nothing has to be stopped
 */
public record OldInstallation(
    ShopDirectory directory,
    Path keyFile,
    Map<String, String> options,
    Optional<Boolean> demoOption,
    Set<Integer> ports,
    List<String> stopCommand) {
  static final String PEERS = "--peers";

  private static final Pattern OPTIONS =
      Pattern.compile("(?ms)^\\s*OPTIONS\\s*=[ \\t]*(?:([\"'])(.*?)\\1|(.*?)$)");
  private static final Pattern OPTION =
      Pattern.compile("(--[a-z-]+)(?:(?:=|\\s+)(?!--)(?:([\"'])(.*?)\\2|(\\S+)))?");
  private static final int LAUNCHER_PORTS = 200;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** What {@code launch.sh}, {@code grapevine up}, {@code restore} or {@code serve} has left. */
  public static OldInstallation inDirectory(ShopDirectory directory) throws IOException {
    Optional<MachineSettings> served = directory.settings();
    if (served.isPresent()) {
      return new OldInstallation(
          directory,
          directory.keyFile(),
          served.get().options(),
          Optional.of(false),
          Set.of(),
          List.of());
    }
    LauncherSettings kept = LauncherSettings.beside(directory.keyFile());
    Map<String, String> options = new TreeMap<>();
    kept.values()
        .forEach(
            (name, value) -> {
              if (name.matches("port|trusted_proxy|mail_.*|tls_.*|stripe_(?!stand_in).*")) {
                options.put("--" + name.replace('_', '-'), value);
              }
            });
    if (kept.get("live").equals(Optional.of("1"))) {
      options.put("--providers", "auto");
    }
    int port = kept.get("port").map(Integer::parseInt).orElse(-LAUNCHER_PORTS);
    String launcher = Programs.release().resolve("launch.sh").toString();
    return new OldInstallation(
        directory,
        directory.keyFile(),
        options,
        Optional.of(kept.get("demo").equals(Optional.of("1"))),
        IntStream.range(port, port + LAUNCHER_PORTS).boxed().collect(Collectors.toSet()),
        Files.exists(directory.path().resolve("run"))
            ? List.of(launcher, "--stop", "--data", directory.toString())
            : List.of());
  }

  /**
   * The Debian package's services {@code grapevine-replica@} and {@code grapevine-frontend@}.
   *
   * @param etc has the key, and the options of each process
   * @param units the services that systemd knows, such as grapevine-frontend@fe1.service
   */
  public static OldInstallation ofServices(ShopDirectory directory, Path etc, List<String> units)
      throws IOException {
    Set<String> processes = new TreeSet<>();
    directory.databases().forEach(data -> processes.add(data.getFileName().toString()));
    units.forEach(unit -> processes.add(unit.replaceAll(".*@|\\.service$", "")));
    Map<String, String> options = new TreeMap<>();
    Set<Integer> ports = new TreeSet<>();
    for (String process : processes) {
      Map<String, String> given = optionsIn(etc.resolve(process + ".conf"));
      Optional<HostPort> listen =
          Optional.ofNullable(given.remove("--listen")).map(HostPort::parse);
      listen.ifPresent(address -> ports.add(address.port()));
      if (given.remove("--replicas") != null) {
        listen.ifPresent(address -> given.put(MachineSettings.PORT, "" + address.port()));
      } else {
        listen
            .filter(address -> !address.host().matches("127\\..*|localhost|::1?|0\\.0\\.0\\.0"))
            .ifPresent(address -> given.putIfAbsent(MachineSettings.ADVERTISE, "" + address));
      }
      given.forEach(options::putIfAbsent);
    }
    if (!options.containsKey(MachineSettings.ADVERTISE)) {
      // All members are on this machine, and will become one.
      options.remove(PEERS);
    }
    options.remove(StoredOptions.JOIN);
    Optional<Boolean> demoOption =
        Optional.ofNullable(options.remove("--catalogue")).map("demo"::equals);
    List<String> stop = new ArrayList<>(List.of("systemctl", "disable", "--quiet", "--now"));
    stop.addAll(units);
    return new OldInstallation(
        directory,
        etc.resolve(MachineSettings.KEY_FILE),
        options,
        demoOption,
        ports,
        units.isEmpty() ? List.of() : stop);
  }

  private static Map<String, String> optionsIn(Path file) throws IOException {
    Map<String, String> options = new TreeMap<>();
    if (Files.notExists(file)) {
      return options;
    }
    for (Matcher line = OPTIONS.matcher(Files.readString(file)); line.find(); ) {
      options.clear();
      String words = (line.group(2) == null ? line.group(3) : line.group(2)).replace("\\\n", "");
      for (Matcher option = OPTION.matcher(words); option.find(); ) {
        String value = option.group(3) == null ? option.group(4) : option.group(3);
        options.put(option.group(1), value == null ? "true" : value);
      }
    }
    return options;
  }

  /** The numbers of its replica managers, the lowest first. */
  List<Integer> members() throws IOException {
    List<Integer> numbers = new ArrayList<>();
    for (Path data : directory.databases()) {
      int number = MachineSettings.numberOf(data.getFileName().toString());
      if (number == 0) {
        throw new ServeFailure(
            "serve can only take over replica managers that are called rm1, rm2 and so on, not "
                + data
                + ". Make a backup, restore it into a new directory, and serve that.");
      }
      numbers.add(number);
    }
    if (numbers.isEmpty()) {
      throw new ServeFailure(directory + " holds no replica manager's data. Check the path.");
    }
    return numbers.stream().sorted().toList();
  }

  /** Whether its front end runs and says that it is the demo. */
  boolean answersAsDemo() {
    String port = options.get(MachineSettings.PORT);
    if (port == null || stopCommand.isEmpty()) {
      return false;
    }
    Request request =
        new Request.Builder().url("http://127.0.0.1:" + port + "/v1/settings").build();
    try (Response answer =
        Http.plainClient(PATIENCE, PATIENCE).build().newCall(request).execute()) {
      return answer.isSuccessful()
          && Json.read(answer.body().string(), JsonNode.class).path("demo").asBoolean();
    } catch (IOException | InvalidJsonException noUsableAnswer) {
      return false;
    }
  }

  /** Whether it is one host of a cluster on several. */
  public boolean hasOtherHosts() {
    return options.containsKey(MachineSettings.ADVERTISE);
  }
}
