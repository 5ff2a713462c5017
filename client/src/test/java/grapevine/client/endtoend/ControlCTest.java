package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import grapevine.client.ApiBodies;
import grapevine.client.ClientMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code grapevine order} says after Ctrl-C is true, in a real terminal of 80 by 24. */
@NullMarked
@Tag("slow")
class ControlCTest {
  private static final String NOTHING = "Interrupted. Nothing was ordered.";
  private static final String PLACED = "Interrupted. You have placed order KD 471.";
  private static final String UNKNOWN = "We do not know whether your order was placed.";
  private static final String OFFER = "courier? [yes] >";
  private static final String ORDER =
      ApiBodies.ORDER.replace("\"settled\"", "\"number\":\"KD 471\",\"settled\"");
  private static final String UNPAID =
      ORDER
          .replaceFirst("PLACED", "AWAITING_PAYMENT")
          .replace(
              "\"courier\":null",
              "\"payment\":{\"method\":\"ONLINE\",\"url\":\"https://pay.example/1\",\"payBy\":\"2026-11-21T18:15:00Z\"}");

  private record Answer(String question, String text) {}

  private static final List<Answer> CHECKOUT =
      List.of(
          new Answer("Postcode >", "DH1 3LE"),
          new Answer("search for food >", "1"),
          new Answer("c to check out >", "1 2"),
          new Answer("c to check out >", "c"),
          new Answer("at TIME for later >", "s"),
          new Answer("s for delivery, at TIME for later >", ""),
          new Answer("Name >", "Ada"),
          new Answer("Phone >", "0191 496 0000"),
          new Answer("intolerance (Enter for none) >", ""),
          new Answer("Note (Enter for none) >", ""),
          new Answer("online) >", "cash"),
          new Answer("(yes/no) >", "y"));

  @TempDir Path folder;

  private final MockWebServer server = new MockWebServer();
  private final CountDownLatch testEnds = new CountDownLatch(1);

  /** The answer to an order: the order, a problem's code, or empty for none at all. */
  private volatile String outcome = ORDER;

  /** The idempotency key of the last order that the server has received. */
  private volatile String key = "";

  private int runs;

  @BeforeEach
  void serve() throws IOException {
    server.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
            return answerTo(request);
          }
        });
    server.start();
  }

  @AfterEach
  void stop() {
    testEnds.countDown();
    server.close();
  }

  @Test
  void at_every_prompt_and_while_an_order_is_followed() throws Exception {
    try (Tmux terminal = client(RepeatedClient.class)) {
      // The other questions of the checkout are asked by the same lines of code as these.
      for (int answered : List.of(0, 1, 2, 4, 6, 10, 11)) {
        answer(terminal, answered);
        interrupt(terminal, CHECKOUT.get(answered).question(), NOTHING);
      }
      answer(terminal, 2);
      terminal.answer("c to check out >", "3");
      interrupt(terminal, "How many Tikka masala? [1] >", NOTHING);
      answer(terminal, 2);
      terminal.answer("c to check out >", "3 2");
      interrupt(terminal, "Heat (choose 1) >", NOTHING);
      answer(terminal, 1);
      terminal.answer("search for food >", "2"); // Its menu cannot be loaded.
      interrupt(terminal, "Enter to try again >", NOTHING);
      assertThat(key).as("no order was sent").isEmpty();

      order(terminal, "PRICE_CHANGED");
      interrupt(terminal, "Enter to see the bill again >", NOTHING);
      order(terminal, "OUTCOME_UNKNOWN");
      interrupt(terminal, "Enter to try again >", UNKNOWN);
      order(terminal, UNPAID);
      terminal.answer("https://pay.example/1", "");
      interrupt(
          terminal,
          "Enter to wait >",
          PLACED + " It expires unless it is paid. To pay: grapevine pay o-77" + options());
      order(terminal, ORDER);
      interrupt(terminal, OFFER, PLACED + " To see it again");
      order(terminal, ORDER);
      terminal.answer(OFFER, "no");
      terminal.answer("KD 471: PLACED", "");
      interrupt(terminal, "Postcode >", PLACED + " Nothing else was ordered.");

      order(terminal, ORDER);
      terminal.answer(OFFER, "no");
      terminal.awaitPrompt("KD 471: PLACED");
      terminal.press("C-c");
      terminal.awaitText("ended with 130 sane");
      assertThat(words(terminal))
          .contains(PLACED + " To see it again: grapevine show o-77" + options());
      assertThat(terminal.transcript())
          .as("a new question needs a Ctrl-C in this test")
          .contains(placesThatAsk());
    }
  }

  @Test
  void while_the_order_is_on_its_way() throws Exception {
    try (Tmux terminal = client(ClientMain.class)) {
      order(terminal, "");
      await().until(() -> !key.isEmpty());
      terminal.press("C-c");
      terminal.awaitText("ended with 130 sane");
      assertThat(words(terminal))
          .contains(UNKNOWN, "grapevine orders" + options(), "--key " + key + options())
          .doesNotContain("Nothing was");
    }
  }

  @Test
  void control_d_after_an_order_gives_the_same_account() throws Exception {
    try (Tmux terminal = client(RepeatedClient.class)) {
      order(terminal, ORDER);
      terminal.awaitPrompt(OFFER);
      terminal.press("C-d");
      terminal.awaitText("run 1 ended with 0");
      assertThat(words(terminal)).contains("You have placed order KD 471. To see it again");
      terminal.answer("again >", "");

      order(terminal, ORDER);
      terminal.answer(OFFER, "no");
      terminal.answer("KD 471: PLACED", "");
      terminal.awaitPrompt("Postcode >");
      terminal.press("C-d");
      terminal.awaitText("run 2 ended with 0");
      assertThat(words(terminal)).contains("order KD 471. Nothing else was ordered.");
    }
  }

  /** What an advised command needs, to act as this client's guest. */
  private String options() {
    return " --front-end " + server.url("/") + " --session " + folder.resolve("session.json");
  }

  /** The screen without its line breaks, and without the backslashes that continue a command. */
  private static String words(Tmux terminal) throws IOException {
    return terminal.screen().replaceAll("[\\s\\\\]+", " ");
  }

  /** Each call in the dialogue that asks a question, as in "asked at (BillStep.java:12)". */
  private static List<String> placesThatAsk() {
    return new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("grapevine.client.dialogue")
            .stream()
            .filter(type -> !type.getSimpleName().equals("DialogueContext"))
            .flatMap(type -> type.getMethodCallsFromSelf().stream())
            .filter(call -> call.getName().equals("ask"))
            .filter(call -> call.getTargetOwner().getSimpleName().matches("DialogueContext|Prompt"))
            .map(call -> "asked at " + call.getSourceCodeLocation())
            .toList();
  }

  private void order(Tmux terminal, String answer) throws IOException {
    outcome = answer;
    answer(terminal, CHECKOUT.size());
  }

  private static void answer(Tmux terminal, int questions) throws IOException {
    for (Answer answer : CHECKOUT.subList(0, questions)) {
      terminal.answer(answer.question(), answer.text());
    }
  }

  private void interrupt(Tmux terminal, String question, String expected) throws IOException {
    terminal.awaitPrompt(question);
    terminal.press("C-c");
    terminal.awaitText("run " + ++runs + " ended with 130");
    String screen = words(terminal);
    assertThat(screen.substring(screen.lastIndexOf("asked at"))).as(question).contains(expected);
    terminal.answer("again >", "");
  }

  private Tmux client(Class<?> main) throws IOException {
    Path keyFile = Files.writeString(folder.resolve("demo.key"), RunningCluster.KEY_TEXT);
    Files.setPosixFilePermissions(keyFile, PosixFilePermissions.fromString("rw-------"));
    return Tmux.runInUsualWindow(
        main,
        Map.of("XDG_STATE_HOME", folder.toString()),
        "order",
        "--front-end",
        server.url("/").toString(),
        "--session",
        folder.resolve("session.json").toString(),
        "--timeout",
        "60",
        "--cluster-key",
        keyFile.toString());
  }

  private MockResponse answerTo(RecordedRequest request) throws InterruptedException {
    return switch (request.getUrl().encodedPath()) {
      case "/v1/restaurants" -> json(200, ApiBodies.RESTAURANTS);
      case "/v1/restaurants/r-1/menu" -> json(200, ApiBodies.MENU);
      case "/v1/quotes" ->
          json(
              200,
              ApiBodies.QUOTE.replace(
                  "\"issues\"", "\"paymentMethods\":[\"CASH\",\"ONLINE\"],\"issues\""));
      case "/v1/settings" -> json(200, "{\"demo\":true}");
      case "/v1/orders" -> placed(request);
      case "/v1/events" ->
          new MockResponse.Builder()
              .addHeader("Content-Type", "text/event-stream")
              .body("id: t-1\n" + ApiBodies.listEvent("order:o-77", outcome))
              .build();
      default -> problem(404, "NOT_FOUND");
    };
  }

  private MockResponse placed(RecordedRequest request) throws InterruptedException {
    key = String.valueOf(request.getHeaders().get("Idempotency-Key"));
    if (outcome.isEmpty()) {
      testEnds.await(2, TimeUnit.MINUTES);
    }
    return outcome.startsWith("{")
        ? json(201, outcome)
        : problem(outcome.equals("OUTCOME_UNKNOWN") ? 504 : 409, outcome);
  }

  private static MockResponse problem(int status, String code) {
    return json(
            status, "{\"title\":\"Refused\",\"status\":%d,\"code\":\"%s\"}".formatted(status, code))
        .newBuilder()
        .setHeader("Content-Type", "application/problem+json")
        .build();
  }

  private static MockResponse json(int status, String body) {
    return new MockResponse.Builder()
        .code(status)
        .addHeader("Content-Type", "application/json")
        .addHeader("Grapevine-Guest", "guest-1")
        .body(body)
        .build();
  }
}
