package grapevine.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code grapevine bench city}. */
@Command(
    name = "city",
    mixinStandardHelpOptions = true,
    description = {
      "Open restaurants around one postcode and measure how long customers wait for lists and "
          + "searches of them. Use a separate cluster, because the restaurants are not removed afterwards.",
      ""
    },
    footerHeading = "%nExample:%n",
    footer = "  GRAPEVINE_SESSION=... grapevine bench city --open 1000")
public final class GenerateCityCommand implements Callable<Integer> {
  private static final int RESTAURANTS_MAX = 100_000;
  private static final int DISHES_MAX = 1_000;
  private static final int REQUESTS_MAX = 100_000;
  private static final int PROGRESS = 1_000;
  private static final int OWNERS = 2;
  private static final double NANOS_A_MILLI = 1e6;

  @Spec private CommandSpec spec;

  @Option(
      names = "--front-end",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:8080",
      description = "Default: ${DEFAULT-VALUE}")
  private String frontEnd;

  @Option(
      names = "--open",
      paramLabel = "N",
      defaultValue = "0",
      description = "Open the restaurants up to number N first. Default: ${DEFAULT-VALUE}")
  private int restaurants;

  @Option(
      names = "--after",
      paramLabel = "N",
      defaultValue = "0",
      description = "The restaurants up to number N are open already. Default: ${DEFAULT-VALUE}")
  private int after;

  @Option(
      names = "--dishes",
      paramLabel = "N",
      defaultValue = "100",
      description = "Dishes of each restaurant. Default: ${DEFAULT-VALUE}")
  private int dishes;

  @Option(
      names = "--requests",
      paramLabel = "N",
      defaultValue = "200",
      description = "Requests of each kind. Default: ${DEFAULT-VALUE}")
  private int requests;

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Override
  public Integer call() throws InterruptedException {
    LoadOptions.requireRange(spec, "--open", restaurants, 0, RESTAURANTS_MAX);
    LoadOptions.requireRange(spec, "--after", after, 0, RESTAURANTS_MAX);
    LoadOptions.requireRange(spec, "--dishes", dishes, 1, DISHES_MAX);
    LoadOptions.requireRange(spec, "--requests", requests, 1, REQUESTS_MAX);
    try (LoadSetupClient api = new LoadSetupClient()) {
      api.requireReady(frontEnd);
      open(api);
      List<Map<String, Object>> rows = new ArrayList<>();
      questions().forEach((name, question) -> rows.add(measure(api, name, question)));
      if (isJson) {
        spec.commandLine().getOut().println(Json.text(rows));
      }
    }
    return CommandLine.ExitCode.OK;
  }

  private void open(LoadSetupClient api) throws InterruptedException {
    SyntheticCity city = new SyntheticCity(dishes);
    ExecutorService owners = Executors.newFixedThreadPool(OWNERS);
    try {
      List<Future<?>> opened = new ArrayList<>();
      for (int i = after + 1; i <= restaurants; i++) {
        int number = i;
        opened.add(owners.submit(() -> open(api, city, number)));
      }
      for (int i = 0; i < opened.size(); i++) {
        opened.get(i).get();
        if ((i + 1) % PROGRESS == 0) {
          say(spec.commandLine().getErr(), "opened " + (i + 1) + " restaurants");
        }
      }
    } catch (ExecutionException e) {
      throw new BenchFailure("a restaurant could not be opened: " + e.getCause().getMessage());
    } finally {
      owners.shutdownNow();
    }
  }

  private void open(LoadSetupClient api, SyntheticCity city, int number) {
    LoadSetupClient.Caller owner = api.new Caller(System.getenv("GRAPEVINE_SESSION"));
    JsonNode opened = owner.send("POST", frontEnd + "/v1/restaurants", city.profile(number));
    String restaurant = frontEnd + "/v1/restaurants/" + opened.path("restaurantId").asText();
    owner.send("POST", restaurant + "/menu/import", city.menu(number));
    owner.send("PUT", restaurant + "/hours", city.hours(number));
    owner.send(
        "PUT", restaurant + "/outage-policy", Json.bytes(Map.of("pauseWithoutKitchen", false)));
  }

  private static Map<String, String> questions() {
    Map<String, String> questions = new LinkedHashMap<>();
    questions.put("list", "");
    questions.put("best rated first", "&sort=rating");
    questions.put("a cuisine", "&cuisine=thai");
    questions.put("a dish of many", "&q=" + encoded("lamb curry"));
    questions.put("a dish of one", "&q=" + SyntheticCity.special(1));
    questions.put("a dish of nobody", "&q=xylophone");
    return questions;
  }

  private Map<String, Object> measure(LoadSetupClient api, String name, String question) {
    String url =
        frontEnd + "/v1/restaurants?postcode=" + encoded(SyntheticCity.POSTCODE) + question;
    LoadSetupClient.Caller customer = api.new Caller(null);
    long[] nanos = new long[requests];
    int items = 0;
    for (int i = 0; i < requests; i++) {
      long began = System.nanoTime();
      items = customer.send("GET", url, null).path("items").size();
      nanos[i] = System.nanoTime() - began;
    }
    double first = nanos[0] / NANOS_A_MILLI;
    Arrays.sort(nanos);
    double median = nanos[requests / 2] / NANOS_A_MILLI;
    double p99 = nanos[requests * 99 / 100] / NANOS_A_MILLI;
    if (!isJson) {
      say(
          spec.commandLine().getOut(),
          String.format(
              "%-18s %3d shown   median %6.1f ms   p99 %6.1f ms   first %7.1f ms",
              name, items, median, p99, first));
    }
    return Map.of("question", name, "medianMs", median, "p99Ms", p99, "firstMs", first);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static void say(PrintWriter to, String line) {
    to.println(line);
    to.flush();
  }
}
