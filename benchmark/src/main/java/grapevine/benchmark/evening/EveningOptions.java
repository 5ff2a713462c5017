package grapevine.benchmark.evening;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code benchmark/evening.sh}. */
final class EveningOptions {
  /** Each takes a file descriptor, here and in the front end. */
  private static final int STREAMS_MAX = 20_000;

  /** The final check keeps something of every order. */
  private static final int ORDERS_MAX = 200_000;

  /** An hour of it stays within {@link #ORDERS_MAX}. */
  private static final int RETENTION_RATE_MAX = 50;

  @Option(
      names = "--rates",
      paramLabel = "N",
      split = ",",
      splitSynopsisLabel = ",",
      defaultValue = "25,50,100,150,200,250",
      description =
          "Whole orders a second, one step for each; two misses end the run. Default: ${DEFAULT-VALUE}")
  List<Double> rates;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Of each step. Default: ${DEFAULT-VALUE}")
  int seconds = 30;

  @Option(
      names = "--warm-up",
      paramLabel = "N",
      description = "Seconds before the first step. Default: ${DEFAULT-VALUE}")
  int warmUpSeconds = 180;

  @Option(names = "--warm-up-rate", paramLabel = "N", description = "Default: the first rate")
  Double warmUpRate;

  @Option(
      names = "--payments",
      description =
          "Then measure a new cluster, with half of the orders paid online at the stand-in for Stripe, and a webhook for each restaurant. The last line compares the two.")
  boolean hasPayments;

  @Option(
      names = "--payments-rates",
      paramLabel = "N",
      split = ",",
      splitSynopsisLabel = ",",
      description = "The rates of the evening with payments. Default: those of --rates")
  List<Double> paymentsRates;

  @Option(names = "--payments-only", description = "Like --payments, without the plain evening.")
  boolean hasOnlyPayments;

  @Option(
      names = "--photos",
      paramLabel = "N",
      description =
          "During each step, owners upload N photos of 12 megapixels, 20 each, and give them to dishes. Give --seconds half of N or more, so that they end within the step. Default: none")
  int photos;

  @Option(names = "--towns", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}")
  int towns = 20;

  @Option(
      names = "--restaurants",
      paramLabel = "N",
      description = "Each has a stream. Default: ${DEFAULT-VALUE}")
  int restaurants = 1_000;

  @Option(
      names = "--couriers",
      paramLabel = "N",
      description = "Each has a stream. Default: ${DEFAULT-VALUE}")
  int couriers = 2_000;

  @Option(
      names = "--history",
      paramLabel = "N",
      description = "Finished orders of the last 90 days. Default: none")
  int history;

  @Option(
      names = "--retention",
      description =
          "The orders of --history are over 13 months old. After the warm-up, retention is switched on, and steps at the one rate go on until its erasure is complete, or for an hour. This uses the data up.")
  boolean hasRetention;

  @Option(
      names = "--open",
      paramLabel = "N",
      description =
          "Orders that stay open. One in 25 is an offer, for 22 hours after the data is prepared. Default: none")
  int open;

  @Option(
      names = "--streams",
      paramLabel = "N",
      description = "Let customers follow the orders of --open, until N streams stay open in all.")
  int streams;

  @Option(
      names = "--kill",
      paramLabel = "NAME",
      arity = "0..1",
      split = ",",
      splitSynopsisLabel = ",",
      fallbackValue = "rm1,fe1",
      description =
          "Start two front ends, and kill these processes in the middle of the last step. Without names: ${FALLBACK-VALUE}")
  List<String> victims = new ArrayList<>();

  @Option(
      names = "--before",
      paramLabel = "DIR",
      description =
          "First measure the clone in DIR, such as an earlier release, with temporary data.")
  Path before;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Keep the cluster's data and logs in DIR. Later runs with the same sizes use them again. If a cluster runs there, it is measured and left running. The evening with payments uses the data up, and the plain one before it gets its own.")
  Path data;

  @Option(
      names = "--prepare-only",
      description = "Fill the directory of --data, and measure nothing.")
  boolean isOnlyPreparing;

  @Option(
      names = "--port",
      paramLabel = "BASE",
      description = "First port of the cluster. Default: ${DEFAULT-VALUE}")
  int port = 28400;

  @Option(names = "--json", description = "Print JSON; the table then goes to standard error.")
  boolean isJson;

  Sizes sizes() {
    return new Sizes(towns, restaurants, couriers, history, open, hasRetention ? true : null);
  }

  boolean measuresPayments() {
    return hasPayments || hasOnlyPayments;
  }

  List<Double> rates(boolean withPayments) {
    return withPayments && paymentsRates != null ? paymentsRates : rates;
  }

  double warmUpRate(List<Double> stepRates) {
    return warmUpRate == null ? stepRates.get(0) : warmUpRate;
  }

  int followers() {
    return Math.max(0, streams - restaurants - couriers);
  }

  /** The message of a refusal is for the user. */
  void check() {
    requireRange("--towns", towns, 1, Country.TOWNS_MAX);
    requireRange("--restaurants", restaurants, towns, STREAMS_MAX);
    requireRange("--couriers", couriers, towns, STREAMS_MAX);
    requireRange("--history", history, 0, 10_000_000);
    requireRange("--open", open, 0, 1_000_000);
    requireRange("--streams", streams, 0, STREAMS_MAX);
    requireRange("--photos", photos, 0, 1_000);
    requireRange("--seconds", seconds, 1, 3_600);
    requireRange("--warm-up", warmUpSeconds, 0, 3_600);
    requireRange("--port", port, 1024, 65_000);
    checkRates("--rates", rates);
    checkRates("--payments-rates", rates(true));
    require(paymentsRates == null || measuresPayments(), "--payments-rates needs --payments");
    require(
        followers() <= open, "--streams " + streams + " needs --open " + followers() + " or more");
    require(
        victims.stream().allMatch(name -> name.matches("rm[123]|fe[12]")),
        "--kill takes rm1, rm2, rm3, fe1 and fe2");
    require(
        !hasRetention || (history > 0 && rates.size() == 1 && rates.get(0) <= RETENTION_RATE_MAX),
        "--retention needs --history, and one rate of at most "
            + RETENTION_RATE_MAX
            + " in --rates");
    require(
        !hasRetention || (before == null && victims.isEmpty() && !measuresPayments()),
        "--retention goes with none of --before, --kill and --payments");
    require(
        !isOnlyPreparing || (data != null && before == null),
        "--prepare-only needs --data, and no --before");
    require(
        before == null || Files.isExecutable(before.resolve("launch.sh")),
        "--before needs a clone of Grapevine");
  }

  private void checkRates(String option, List<Double> all) {
    require(!all.isEmpty(), option + " needs a number");
    all.forEach(rate -> requireRange(option, rate, 1, 2_000));
    requireRange("--warm-up-rate", warmUpRate(all), 1, 2_000);
    double orders =
        warmUpRate(all) * warmUpSeconds + seconds * all.stream().mapToDouble(rate -> rate).sum();
    requireRange("the number of orders in all steps", orders, 1, ORDERS_MAX);
  }

  private static void requireRange(String what, double value, int least, int most) {
    require(value >= least && value <= most, what + " must be from " + least + " to " + most);
  }

  private static void require(boolean isRight, String message) {
    if (!isRight) {
      throw new IllegalArgumentException(message);
    }
  }
}
