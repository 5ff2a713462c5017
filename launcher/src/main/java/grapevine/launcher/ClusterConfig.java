package grapevine.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The contents of {@code cluster.conf}, and the process names, ports and options derived from it. A
 * file of any age must stay readable, so settings are only added, each with a default.
 */
final class ClusterConfig {
  static final String HOST = "127.0.0.1";
  static final int FRONT_ENDS_MAX = 9;
  static final int REPLICAS_MAX = 99;

  /** The playground's stand-in for Stripe: its process, its part, and its folder in the data. */
  static final String STAND_IN = "standin";

  static final String STAND_IN_KEY = STAND_IN + "/key";

  /** Puts the stand-in into live mode, in which guests can pay and their orders count. */
  static final String STAND_IN_KEY_PREFIX = "sk_live_standin_";

  static final String STAND_IN_SECRET = STAND_IN + "/webhook-secret";
  private static final int STAND_IN_PORT_OFFSET = 99;
  static final int REPLICA_PORT_OFFSET = 100;
  static final int PORT_MAX = 65_535 - REPLICA_PORT_OFFSET - REPLICAS_MAX;

  /**
   * "replicas" counts the founders, which get each other's names at the start. "added" and
   * "retired" list the numbers of the replica managers that came and went later. "frontends" is the
   * highest number of a front end, and "frontend_gaps" lists the unused numbers below it.
   */
  private static final String DEFAULTS =
      """
      format=1
      port=8080
      frontends=1
      replicas=3
      fan_out=2
      live=0
      demo=1
      chaos=0
      added=
      retired=
      frontend_gaps=
      tls_certificate=
      tls_key=
      trusted_proxy=
      stripe_key_file=
      stripe_webhook_secret_file=
      stripe_url=
      stripe_stand_in=
      mail_server=
      mail_user=
      mail_password_file=
      country=
      time_zone=
      random_statuses=
      postcodes_url=
      overpass_url=
      fsa_url=
      """;

  private static final String STRIPE = "stripe_";

  /** Matches the settings that are written only if they are set. */
  private static final String OPTIONAL =
      "stripe_.*|mail_.*|.*_url|country|time_zone|random_statuses";

  /** How likely a replica manager is to be OVERLOADED or OFFLINE in any one second. */
  private static final String RANDOM_STATUS_PROBABILITY = "0.3";

  private final Map<String, String> values = new LinkedHashMap<>();

  /**
   * The settings that this command line has named. A cluster stores its catalogue, so a default
   * goes to a replica manager only if somebody asks for it. It would otherwise undo a restore.
   */
  private Set<String> named = Set.of();

  /** What the text does not say, or not in the right form, has its default. */
  ClusterConfig(String text) {
    DEFAULTS.lines().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
    for (String line : text.lines().toList()) {
      String[] pair = line.split("=", 2);
      if (pair.length == 2 && values.containsKey(pair[0]) && pair[1].matches(formOf(pair[0]))) {
        values.put(pair[0], pair[1]);
      }
    }
  }

  /** These settings, changed by a command line. */
  ClusterConfig with(Map<String, String> given) {
    ClusterConfig next = new ClusterConfig(text());
    next.named = Set.copyOf(given.keySet());
    given.forEach((name, value) -> next.values.put(name, value.equals("none") ? "" : value));
    // The number of processes that the cluster has today means the same processes.
    if (given.containsKey("frontends")) {
      int count = next.number("frontends");
      next.setFrontEnds(count == frontEnds().size() ? frontEnds() : names("fe", upTo(count)));
    }
    if (next.number("replicas") == replicas().size()) {
      next.values.put("replicas", values.get("replicas"));
    }
    if (!next.hasTls()) {
      // Otherwise a later certificate would get the key of another.
      next.values.put("tls_key", "");
    } else if (next.values.get("tls_key").isEmpty()) {
      throw LauncherOptions.wrong("--tls-certificate needs --tls-key");
    }
    if (!next.hasStripeKey() && given.containsKey("stripe_key_file")) {
      // Otherwise a later key would go to the address of another.
      next.values.put("stripe_url", "");
      next.values.put("stripe_webhook_secret_file", "");
    }
    if (!next.hasStripeKey() && !next.values.get("stripe_url").isEmpty()) {
      throw LauncherOptions.wrong("--stripe-url needs --stripe-key-file");
    }
    next.checkMail(given, values.get("mail_server"));
    next.checkRandomStatuses();
    next.checkRegion(given, values.get("country"));
    return next;
  }

  private void checkRegion(Map<String, String> given, String countryBefore) {
    String country = values.get("country");
    if (!country.equals(countryBefore) && !given.containsKey("time_zone")) {
      values.put("time_zone", "");
    }
    if (country.isEmpty() && !values.get("time_zone").isEmpty()) {
      throw LauncherOptions.wrong("--time-zone needs --country");
    }
    if (!country.isEmpty() && hasDemo()) {
      throw LauncherOptions.wrong(
          "--country " + country + " needs --no-demo, because the demo has its own region");
    }
  }

  private void checkRandomStatuses() {
    if (values.get("random_statuses").equals("1") && !hasDemo()) {
      throw LauncherOptions.wrong(
          "--random-statuses is only for the demo; add --no-random-statuses to start a real shop");
    }
  }

  /** Takes back a region that the cluster may have refused, so that the next start works. */
  void resetRegion(ClusterConfig before) {
    Stream.of("country", "time_zone").forEach(name -> values.put(name, before.values.get(name)));
  }

  boolean hasDemo() {
    return number("demo") != 0;
  }

  private void checkMail(Map<String, String> given, String serverBefore) {
    if (!values.get("mail_server").equals(serverBefore)) {
      // Otherwise one server would get the password for another.
      Stream.of("mail_user", "mail_password_file")
          .filter(name -> !given.containsKey(name))
          .forEach(name -> values.put(name, ""));
    }
    boolean hasUser = !values.get("mail_user").isEmpty();
    if (hasUser == values.get("mail_password_file").isEmpty()) {
      throw LauncherOptions.wrong("--mail-user and --mail-password-file must be given together");
    }
    if (hasUser && values.get("mail_server").isEmpty()) {
      throw LauncherOptions.wrong("--mail-user and --mail-password-file need --mail-server");
    }
  }

  /**
   * A playground gets its stand-in, or loses it, only while nothing runs. So all processes agree on
   * it.
   */
  void chooseStandIn(boolean isRunning) {
    if (!isRunning) {
      values.put("stripe_stand_in", isPlayground() ? "1" : "");
    }
    if (!hasStripeKey() && values.get("stripe_webhook_secret_file").isEmpty()) {
      return;
    }
    if (isPlayground()) {
      throw LauncherOptions.wrong(
          "anyone can break a playground cluster, so it uses a stand-in for payments and does not accept Stripe secrets: give --no-chaos, or --stripe-key-file none");
    }
    if (hasStandIn()) {
      throw LauncherOptions.wrong(
          "the running cluster uses a stand-in for payments: stop it before you give it Stripe secrets");
    }
  }

  boolean hasStandIn() {
    return values.get("stripe_stand_in").equals("1");
  }

  String text() {
    StringBuilder text = new StringBuilder("# Written by launch.sh.\n");
    values.forEach(
        (name, value) -> {
          if (!value.isEmpty() || !name.matches(OPTIONAL)) {
            text.append(name + "=" + value + "\n");
          }
        });
    return text.toString();
  }

  int number(String name) {
    return Integer.parseInt(values.get(name));
  }

  List<Integer> numbers(String name) {
    return Stream.of(values.get(name).split(" "))
        .filter(n -> !n.isEmpty())
        .map(Integer::valueOf)
        .toList();
  }

  void setNumbers(String name, Stream<Integer> numbers) {
    values.put(name, numbers.map(String::valueOf).collect(Collectors.joining(" ")));
  }

  void addNumber(String name, int number) {
    setNumbers(name, Stream.concat(numbers(name).stream(), Stream.of(number)));
  }

  /** What cannot change while the cluster runs. */
  String shape() {
    return "%s %s %s %s"
        .formatted(number("port"), frontEnds().size(), number("replicas"), number("fan_out"));
  }

  boolean isPlayground() {
    return number("chaos") == 2;
  }

  List<String> replicas() {
    Stream<Integer> ever = Stream.concat(upTo(number("replicas")), numbers("added").stream());
    return names("rm", ever.filter(n -> !numbers("retired").contains(n)));
  }

  /** A number is never used twice, not even after its replica manager was removed. */
  int nextReplicaNumber() {
    return numbers("added").stream().reduce(number("replicas"), Math::max) + 1;
  }

  List<String> frontEnds() {
    return names(
        "fe", upTo(number("frontends")).filter(n -> !numbers("frontend_gaps").contains(n)));
  }

  void setFrontEnds(List<String> names) {
    int highest = names.stream().map(ClusterConfig::numberOf).reduce(1, Math::max);
    values.put("frontends", "" + highest);
    setNumbers("frontend_gaps", upTo(highest).filter(n -> !names.contains("fe" + n)));
  }

  List<String> processes() {
    return Stream.concat(replicas().stream(), frontEnds().stream()).toList();
  }

  /** The cluster's processes, and its stand-in if it has one. */
  List<String> processesAndStandIn() {
    return Stream.concat(processes().stream(), Stream.of(STAND_IN).filter(name -> hasStandIn()))
        .toList();
  }

  static boolean isReplica(String name) {
    return name.startsWith("rm");
  }

  /** The command of {@code ./grapevine} that runs this process, and the module of its jar. */
  static String partOf(String name) {
    return name.equals(STAND_IN) ? STAND_IN : isReplica(name) ? "replica" : "frontend";
  }

  static int numberOf(String name) {
    return Integer.parseInt(name.substring(2));
  }

  static List<String> without(String name, List<String> names) {
    return names.stream().filter(other -> !other.equals(name)).toList();
  }

  int port(String name) {
    if (name.equals(STAND_IN)) {
      return number("port") + STAND_IN_PORT_OFFSET;
    }
    return number("port") + (isReplica(name) ? REPLICA_PORT_OFFSET : 0) + numberOf(name) - 1;
  }

  String url(String name) {
    return "http://" + address(name);
  }

  /**
   * For browsers. Programs on this machine can use plain HTTP, and need not trust a certificate.
   */
  String publicUrl(String name) {
    return hasTls() ? "https://" + address(name) : url(name);
  }

  String frontEndUrls() {
    return list(frontEnds(), this::url);
  }

  /** The same for a client, counted from 1. Each begins at the next front end, to spread them. */
  String frontEndUrlsOfClient(int number) {
    List<String> names = new ArrayList<>(frontEnds());
    Collections.rotate(names, 1 - number);
    return list(names, this::url);
  }

  /** The arguments of {@code ./grapevine} that start this process. */
  List<String> arguments(String name, Path data) {
    if (name.equals(STAND_IN)) {
      return standInArguments(data);
    }
    List<String> words =
        new ArrayList<>(List.of(partOf(name), "--name", name, "--listen", address(name)));
    BiConsumer<String, String> option =
        (flag, value) -> words.addAll(value.isEmpty() ? List.of() : List.of(flag, value));
    option.accept("--cluster-key", data.resolve("cluster.key").toString());
    option.accept("--fan-out", values.get("fan_out"));
    if (isReplica(name)) {
      List<String> others = without(name, replicas());
      option.accept("--data", data.resolve(name).toString());
      if (isFounder(name)) {
        option.accept("--peers", addresses(others.stream().filter(this::isFounder).toList()));
      } else {
        option.accept("--join", list(others, this::url));
      }
      option.accept("--providers", number("live") == 1 ? "auto" : ifNamed("live", "offline"));
      option.accept("--postcodes-url", values.get("postcodes_url"));
      option.accept("--overpass-url", values.get("overpass_url"));
      option.accept("--fsa-url", values.get("fsa_url"));
      option.accept("--catalogue", hasDemo() ? ifNamed("demo", "demo") : "none");
      option.accept("--country", values.get("country"));
      option.accept("--time-zone", values.get("time_zone"));
      words.addAll(number("chaos") == 0 ? List.of() : List.of("--chaos"));
      if (values.get("random_statuses").equals("1")) {
        option.accept("--simulate-status", RANDOM_STATUS_PROBABILITY);
      }
      option.accept("--stripe-key-file", stripe("key_file", data.resolve(STAND_IN_KEY)));
      option.accept("--stripe-url", stripe("url", url(STAND_IN)));
      option.accept("--mail-server", values.get("mail_server"));
      option.accept("--mail-user", values.get("mail_user"));
      option.accept("--mail-password-file", values.get("mail_password_file"));
    } else {
      option.accept("--replicas", addresses(replicas()));
      option.accept("--url", publicUrl(name));
      option.accept("--tls-certificate", values.get("tls_certificate"));
      option.accept("--tls-key", values.get("tls_key"));
      option.accept("--trusted-proxy", values.get("trusted_proxy"));
      words.addAll(isPlayground() ? List.of("--playground") : List.of());
      option.accept(
          "--stripe-webhook-secret-file",
          stripe("webhook_secret_file", data.resolve(STAND_IN_SECRET)));
    }
    return words;
  }

  private String ifNamed(String setting, String value) {
    return named.contains(setting) ? value : "";
  }

  private List<String> standInArguments(Path data) {
    return List.of(
        STAND_IN,
        "--port=" + port(STAND_IN),
        "--key-file=" + data.resolve(STAND_IN_KEY),
        "--webhook-secret-file=" + data.resolve(STAND_IN_SECRET),
        "--webhook=" + list(frontEnds(), name -> url(name) + "/v1/stripe/events"),
        "--ledger=" + data.resolve(STAND_IN + "/ledger.jsonl"));
  }

  private String stripe(String name, Object ofStandIn) {
    return hasStandIn() ? ofStandIn.toString() : values.get(STRIPE + name);
  }

  private boolean hasStripeKey() {
    return !values.get("stripe_key_file").isEmpty();
  }

  private boolean hasTls() {
    return !values.get("tls_certificate").isEmpty();
  }

  private boolean isFounder(String name) {
    return numberOf(name) <= number("replicas");
  }

  private String address(String name) {
    return HOST + ":" + port(name);
  }

  private String addresses(List<String> names) {
    return list(names, name -> name + "=" + address(name));
  }

  private static String list(List<String> names, UnaryOperator<String> entry) {
    return names.stream().map(entry).collect(Collectors.joining(","));
  }

  private static Stream<Integer> upTo(int last) {
    return IntStream.rangeClosed(1, last).boxed();
  }

  private static List<String> names(String prefix, Stream<Integer> numbers) {
    return numbers.map(n -> prefix + n).toList();
  }

  private static String formOf(String name) {
    return switch (name) {
      case "tls_certificate", "tls_key", "trusted_proxy" -> ".*";
      case "stripe_key_file", "stripe_webhook_secret_file", "stripe_url" -> ".*";
      case "mail_server", "mail_user", "mail_password_file" -> ".*";
      case "postcodes_url", "overpass_url", "fsa_url" -> ".*";
      case "country", "time_zone" -> ".*";
      case "added", "retired", "frontend_gaps" -> "( *[0-9]{1,2}\\b)* *";
      default -> "[0-9]{1,5}";
    };
  }
}
