package grapevine.launcher;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The parsed command line of {@code launch.sh}. */
final class LauncherOptions {
  private static final int CLIENTS_MAX = 99;

  /** The option that says what to do, without its dashes. */
  String mode = "foreground";

  /** What the user wants to be in {@code cluster.conf}, under the names that it has there. */
  final Map<String, String> settings = new TreeMap<>();

  boolean isJson;
  boolean isFresh;
  boolean isTraced;

  // Null if they are not given.
  String data;
  String release;
  String retiring;
  Integer clients;

  private final Deque<String> words;
  private final Path workingDirectory;

  LauncherOptions(Path workingDirectory, String... arguments) {
    this.workingDirectory = workingDirectory;
    words = new ArrayDeque<>(List.of(arguments));
    List<String> numbers = new ArrayList<>();
    while (!words.isEmpty() && !mode.equals("help")) {
      String word = words.pop();
      int equals = word.indexOf('=');
      if (word.startsWith("--") && equals > 0) {
        words.push(word.substring(equals + 1));
        read(word.substring(0, equals));
      } else if (word.startsWith("-")) {
        read(word);
      } else {
        numbers.add(word);
      }
    }
    if (!mode.equals("help")) {
      readNumbers(numbers);
      checkCombination();
    }
  }

  static LauncherException wrong(String message) {
    return new LauncherException(LauncherException.USAGE, message);
  }

  private void read(String option) {
    switch (option) {
      case "--help", "-h" -> mode = "help";
      case "--detach",
          "--status",
          "--set-up",
          "--stop",
          "--add-replica",
          "--add-frontend",
          "--upgrade" ->
          setMode(option);
      case "--retire" -> {
        retiring = value(option);
        setMode(option);
      }
      case "--json" -> isJson = true;
      case "--fresh" -> isFresh = true;
      case "--trace" -> isTraced = true;
      case "--data" -> data = value(option);
      case "--release" -> release = value(option);
      case "--clients" -> clients = number(option, value(option), 0, CLIENTS_MAX);
      case "--port" -> set("port", number(option, value(option), 1024, ClusterConfig.PORT_MAX));
      case "--fan-out" -> set("fan_out", number(option, value(option), 1, 9));
      case "--live" -> set("live", 1);
      case "--offline" -> set("live", 0);
      case "--postcodes-url" -> set("postcodes_url", providerUrl(option));
      case "--overpass-url" -> set("overpass_url", providerUrl(option));
      case "--fsa-url" -> set("fsa_url", providerUrl(option));
      case "--demo" -> set("demo", 1);
      case "--no-demo" -> set("demo", 0);
      case "--country" -> set("country", country(option));
      case "--time-zone" -> set("time_zone", line(option));
      case "--chaos" -> set("chaos", 1);
      case "--no-chaos" -> set("chaos", 0);
      case "--playground" -> set("chaos", 2);
      case "--random-statuses" -> set("random_statuses", 1);
      case "--no-random-statuses" -> set("random_statuses", "none");
      case "--tls-certificate" -> set("tls_certificate", file(option));
      case "--tls-key" -> set("tls_key", file(option));
      case "--trusted-proxy" -> set("trusted_proxy", line(option));
      case "--stripe-key-file" -> set("stripe_key_file", secretFile(option));
      case "--stripe-webhook-secret-file" -> set("stripe_webhook_secret_file", secretFile(option));
      case "--stripe-url" -> set("stripe_url", line(option));
      case "--mail-server" -> set("mail_server", mailServer(option));
      case "--mail-user" -> set("mail_user", line(option));
      case "--mail-password-file" -> set("mail_password_file", passwordFile(option));
      default -> throw wrong("unknown option " + option);
    }
  }

  private void readNumbers(List<String> numbers) {
    if (numbers.size() > 3) {
      throw wrong("at most three numbers: front ends, replica managers, clients");
    }
    if (numbers.size() >= 1) {
      set(
          "frontends",
          number("the number of front ends", numbers.get(0), 1, ClusterConfig.FRONT_ENDS_MAX));
    }
    if (numbers.size() >= 2) {
      set(
          "replicas",
          number("the number of replica managers", numbers.get(1), 1, ClusterConfig.REPLICAS_MAX));
    }
    if (numbers.size() == 3) {
      if (clients != null) {
        throw wrong("give the number of clients once, as the third number or with --clients");
      }
      clients = number("the number of clients", numbers.get(2), 0, CLIENTS_MAX);
    }
  }

  boolean isStart() {
    return mode.equals("foreground") || mode.equals("detach");
  }

  private void checkCombination() {
    if (isJson && !mode.equals("status")) {
      throw wrong("--json needs --status");
    }
    if (release != null && !mode.equals("upgrade")) {
      throw wrong("--release needs --upgrade");
    }
    if (!isStart() && (isFresh || isTraced || clients != null || !settings.isEmpty())) {
      throw wrong("--" + mode + " can only be combined with --data");
    }
  }

  private void setMode(String option) {
    if (!mode.equals("foreground") && !option.equals("--" + mode)) {
      throw wrong(option + " cannot be combined with --" + mode);
    }
    mode = option.substring(2);
  }

  private void set(String name, Object value) {
    settings.put(name, value.toString());
  }

  private String value(String option) {
    String value = words.poll();
    if (value == null || value.isEmpty() || value.startsWith("--")) {
      throw wrong(option + " needs a value");
    }
    return value;
  }

  private String line(String option) {
    String value = value(option);
    if (value.contains("\n")) {
      throw wrong(option + " cannot contain a line break");
    }
    return value;
  }

  /**
   * Later starts may be in another directory. Symbolic links stay, because certbot changes them.
   */
  private String file(String option) {
    String file = line(option);
    return file.equals("none") ? file : workingDirectory.resolve(file).toString();
  }

  /** A secret that was given in place of its file must reach neither the settings nor a log. */
  private String secretFile(String option) {
    String file = file(option);
    if (file.matches(".*([srp]k_(test|live)|whsec)_.*") && !Files.exists(Path.of(file))) {
      throw wrong(option + " takes the name of a file, not the secret: save the secret in a file");
    }
    return file;
  }

  /** Replica managers check the time zone, because the JDK does not know a country's zones. */
  private String country(String option) {
    String typed = value(option);
    String code = typed.strip().toUpperCase(Locale.ROOT);
    if (!typed.equals("none") && !List.of(Locale.getISOCountries()).contains(code)) {
      throw wrong(
          "%s must be the code of a country, such as IE or NL (the United Kingdom is GB), not '%s'"
              .formatted(option, typed));
    }
    return typed.equals("none") ? typed : code;
  }

  /** The address is kept, so one that replica managers refuse would stop later starts too. */
  private String providerUrl(String option) {
    String url = line(option);
    if (!url.matches("none|https?://[^\\s/@?#]+(/[^\\s?#]*)?")) {
      throw wrong(option + " must consist of http:// or https://, a host and a path, or be none");
    }
    return url;
  }

  private String mailServer(String option) {
    String url = line(option);
    if (url.contains("@")) {
      throw wrong(
          option + " must not contain credentials: give --mail-user and --mail-password-file");
    }
    return url;
  }

  /** The message does not quote the name, because it may be the password itself. */
  private String passwordFile(String option) {
    String file = file(option);
    if (!file.equals("none") && !Files.exists(Path.of(file))) {
      throw wrong(
          option + ": there is no such file. Save the password in a file, and give its name");
    }
    return file;
  }

  private static int number(String what, String text, int least, int most) {
    int number = text.matches("0|[1-9][0-9]{0,5}") ? Integer.parseInt(text) : -1;
    if (number < least || number > most) {
      throw wrong("%s must be a number from %s to %s, not '%s'".formatted(what, least, most, text));
    }
    return number;
  }
}
