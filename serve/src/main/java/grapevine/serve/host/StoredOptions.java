package grapevine.serve.host;

import grapevine.common.HostPort;
import grapevine.common.machine.MachineSettings;
import grapevine.common.net.AddressRange;
import grapevine.frontend.AccessOptions;
import grapevine.ordering.text.OriginParser;
import grapevine.replica.ReplicaOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The part of the command line that a directory remembers. Each method refuses wrong input with an
 * {@link IllegalArgumentException}, whose message is for people.
 */
public final class StoredOptions {
  /** The members through which a new machine joins. It is stored like an option. */
  public static final String JOIN = "--join";

  public static final String ACME_DIRECTORY = "--acme-directory";
  public static final String HTTP_PORT = "--http-port";
  public static final String OLD_NAMES = "--old-names";
  public static final int OLD_NAMES_MAX = 5;

  private static final Map<String, String> SHOWN =
      new TreeMap<>(
          Map.of(
              "--country",
              "the country of a new shop, such as IE; without it, the set-up asks",
              "--time-zone",
              "with --country, if the country has several, such as Europe/Madrid",
              MachineSettings.PORT,
              "the port for customers (default: 443, or 8080 without a name)",
              OLD_NAMES,
              "earlier names that redirect to this one; a change of name adds to them",
              "--trusted-proxy",
              "the address of a proxy that reports customers' addresses",
              ACME_DIRECTORY,
              "the ACME directory of another certificate authority than Let's Encrypt"));

  private static final Map<String, String> OWN_LABELS =
      Map.of(
          MachineSettings.PORT,
          "PORT",
          HTTP_PORT,
          "PORT",
          ACME_DIRECTORY,
          "URL",
          OLD_NAMES,
          "NAME,...",
          MachineSettings.ADVERTISE,
          "HOST:PORT",
          "--url",
          "URL");

  /** The options of the replica manager and the front end, by name. */
  private static final Map<String, OptionSpec> SHARED =
      Stream.of(new ReplicaOptions(), new AccessOptions())
          .flatMap(group -> CommandSpec.forAnnotatedObject(group).options().stream())
          .collect(Collectors.toMap(OptionSpec::longestName, option -> option));

  private static final Set<String> PORTS = Set.of(MachineSettings.PORT, HTTP_PORT);
  private static final int PORT_MAX = HostPort.PORT_MAX - MachineSettings.REPLICA_PORT_OFFSET;

  private StoredOptions() {}

  public static void addTo(CommandSpec command) {
    Map<String, String> labels = new TreeMap<>(OWN_LABELS);
    SHARED.forEach((name, option) -> labels.put(name, option.paramLabel()));
    labels.forEach(
        (name, label) -> {
          boolean isFlag = SHARED.containsKey(name) && SHARED.get(name).arity().max() == 0;
          command.addOption(
              OptionSpec.builder(name)
                  .type(String.class)
                  .arity(isFlag ? "0..1" : "1")
                  .fallbackValue("true")
                  .paramLabel(label)
                  .description(SHOWN.getOrDefault(name, ""))
                  .hidden(!SHOWN.containsKey(name))
                  .build());
        });
  }

  public static Map<String, String> given(CommandSpec command) {
    Map<String, String> options = new TreeMap<>();
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (isStored(name)) {
        String value = option.<String>getValue().strip();
        options.put(name, value.equals("none") ? value : checked(name, value));
      }
    }
    return options;
  }

  public static boolean isStored(String name) {
    return SHARED.containsKey(name) || OWN_LABELS.containsKey(name);
  }

  /**
   * Sets the fields of a group of options to the stored values, and the others to their defaults. A
   * value of the wrong type is refused with picocli's {@code ParameterException}.
   */
  public static <T> T fill(T group, MachineSettings settings) {
    // Without the doubling, picocli would expand ${...} in a user name or a path.
    new CommandLine(group)
        .setDefaultValueProvider(
            option ->
                settings
                    .option(((OptionSpec) option).longestName())
                    .map(value -> value.replace("$", "$$"))
                    .orElse(null))
        .parseArgs();
    return group;
  }

  /** The replica manager and the front end check the other options. */
  private static String checked(String name, String value) {
    if (PORTS.contains(name)
        && !(value.matches("[1-9][0-9]{0,4}") && Integer.parseInt(value) <= PORT_MAX)) {
      throw new IllegalArgumentException(name + " must be a number from 1 to " + PORT_MAX);
    }
    if (name.equals(ACME_DIRECTORY)
        && !(value.matches("https://[\\w.:/%\\[\\]-]+") && URI.create(value).getHost() != null)) {
      throw new IllegalArgumentException(name + " must be a URL that starts with https://");
    }
    if (name.equals(MachineSettings.ADVERTISE)) {
      return HostPort.parse(value).toString();
    }
    if (name.equals(OLD_NAMES)) {
      return oldNames(value);
    }
    // The next start may have another working directory.
    return name.endsWith("-file") ? Path.of(value).toAbsolutePath().toString() : value;
  }

  private static String oldNames(String typed) {
    List<Optional<String>> names =
        Stream.of(typed.split("[,\\s]+", -1)).map(StoredOptions::host).distinct().toList();
    if (names.contains(Optional.<String>empty()) || names.size() > OLD_NAMES_MAX) {
      throw new IllegalArgumentException(
          "%s must be up to %d host names with commas between them, or none"
              .formatted(OLD_NAMES, OLD_NAMES_MAX));
    }
    return names.stream().flatMap(Optional::stream).collect(Collectors.joining(","));
  }

  /** Reads a host name as people paste it, such as {@code https://Order.Example.org/}. */
  public static String site(String typed) {
    return host(typed)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "NAME must be a host name such as order.example.org, without a port or a path. For a trial on this machine, leave it out"));
  }

  private static Optional<String> host(String typed) {
    return OriginParser.parse(typed)
        .map(origin -> origin.replaceAll("^https?://|\\.$", ""))
        .filter(host -> AddressRange.address(host).isEmpty())
        .filter(host -> host.matches("([a-z0-9-]+\\.)+[a-z0-9-]+"));
  }
}
