package grapevine.faults;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.faults.storm.FaultKind;
import grapevine.faults.storm.ForcedOperation;
import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import grapevine.faults.storm.Line.Result;
import grapevine.ordering.orders.OrderStatus;
import grapevine.simulator.history.HistoryEvent;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test adds one fault of the shop to a good history, and checks the file with the command. */
@NullMarked
class StormVerdictTest {
  @TempDir private Path directory;
  private final StringWriter output = new StringWriter();
  private final List<Line> lines =
      new ArrayList<>(
          List.of(
              new Line.Begin(1, List.of(FaultKind.KILL, FaultKind.PAUSE)),
              new Line.Fault(FaultKind.KILL, 1, 2, 0, 2_000, 4_000),
              order(1, 0, 900, Result.DONE),
              order(1, 3_000, 3_001, Result.NOT_TAKEN),
              order(2, 3_000, 4_500, Result.DONE),
              claim("a"),
              state("rm1", "same"),
              state("rm2", "same"),
              state("rm3", "same"),
              new Line.End(5_000)));

  @Test
  void a_good_history_passes_and_says_what_it_lacks() throws IOException {
    assertThat(check()).isZero();
    assertThat(output.toString())
        .contains("NOT IN THIS RUN: pause, payments, refunds")
        .contains("50.0 % of 2 orders at a reachable machine")
        .contains("longest gap in payments unknown")
        .endsWith("1 faults, 3 calls, 0 violations\n");
  }

  @Test
  void a_name_with_two_owners_is_found() throws IOException {
    lines.add(claim("b"));

    assertFinds("not linearizable: name");
  }

  @Test
  void a_lost_order_is_found() throws IOException {
    List.of(
            new HistoryEvent.WriteInvoked("s", 1, "w", "w", OrderStatus.PLACED, "a pie"),
            new HistoryEvent.Completed("s", 1, HistoryEvent.Result.OK, List.of()),
            new HistoryEvent.AtTheEnd("1", List.of()))
        .forEach(event -> lines.add(new Line.Causal("customer", event)));

    assertFinds("lost-write");
  }

  @Test
  void a_payment_that_stripe_lacks_is_found() throws IOException {
    ObservedPayment paid = new ObservedPayment("o", "COMPLETED", 900, true, 0, Map.of());
    lines.add(new Line.Told(Json.mapper().valueToTree(paid)));

    assertFinds("LOST o: it was shown as paid");
  }

  @Test
  void an_unpaid_order_may_expire_only_if_the_machine_that_took_it_was_far_behind()
      throws IOException {
    ObservedPayment expired = new ObservedPayment("o-1", "EXPIRED", 900, false, 0, Map.of());
    lines.add(new Line.Told(Json.mapper().valueToTree(expired)));
    lines.add(
        new Line.Call("session", 3, "GET /v1/orders/o-1", "", 4_600, 4_700, Result.DONE, 0, ""));
    lines.add(new Line.Fault(FaultKind.CLOCK_JUMP, 3, 1, -3_600, 0, 5_000));
    lines.add(new Line.Fault(FaultKind.CLOCK_JUMP, 2, 1, -600, 0, 4_000));

    assertFinds("o-1 has expired");
    lines.add(new Line.Fault(FaultKind.CLOCK_JUMP, 2, 1, -3_600, 4_000, 5_000));
    assertThat(check()).isZero();

    ObservedPayment paid = new ObservedPayment("o-1", "EXPIRED", 900, true, 0, Map.of());
    lines.add(new Line.Told(Json.mapper().valueToTree(paid)));
    output.getBuffer().setLength(0);
    assertThat(check()).isOne();
    assertThat(output.toString()).contains("o-1 has expired");
  }

  @Test
  void a_stream_that_goes_back_is_found() throws IOException {
    lines.add(new Line.Streamed(1, "o", List.of("PLACED", "ACCEPTED"), 1));
    lines.add(new Line.Streamed(2, "o", List.of("PLACED"), 2));
    lines.add(new Line.Streamed(1, "o", List.of("PLACED"), 3));

    assertFinds("a stream went back");
  }

  @Test
  void different_states_are_found() throws IOException {
    lines.set(lines.indexOf(state("rm3", "same")), state("rm3", "other"));

    assertFinds("not equal at the end");
  }

  @Test
  void a_history_without_its_end_does_not_pass() throws IOException {
    lines.remove(new Line.End(5_000));

    assertFinds("has no end");
  }

  @Test
  void a_damaged_line_is_named() throws IOException {
    Path file = Files.writeString(directory.resolve("cut"), Json.text(lines.get(0)) + "\n{\"ty");

    assertThat(check(file)).isEqualTo(2);
    assertThat(output.toString()).contains("line 2");
  }

  private void assertFinds(String violation) throws IOException {
    assertThat(check()).isOne();
    assertThat(output.toString()).contains(violation).endsWith(" 1 violations\n");
  }

  private int check() throws IOException {
    Path file = directory.resolve("history.jsonl");
    lines.forEach(new History(file)::add);
    return check(file);
  }

  private int check(Path file) {
    PrintWriter writer = new PrintWriter(output, true);
    return new StormHistoryMain()
        .commandLine("--help")
        .setOut(writer)
        .setErr(writer)
        .execute(file.toString());
  }

  private static Line order(int machine, long start, long end, Result result) {
    return new Line.Call("session", machine, "POST /v1/orders", "k", start, end, result, 0, "");
  }

  private static Line claim(String by) {
    return new Line.Forced("name", ForcedOperation.CLAIM, by, 0, 0, 1, Result.DONE);
  }

  private static Line state(String name, String digest) {
    return new Line.State(name, digest, Json.mapper().createObjectNode());
  }
}
