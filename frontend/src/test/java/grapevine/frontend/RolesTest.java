package grapevine.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.frontend.contract.Caller;
import grapevine.frontend.contract.Contract;
import grapevine.frontend.contract.ContractInterceptor;
import grapevine.frontend.contract.Operation;
import grapevine.frontend.contract.Sample;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.SetSecondFactorRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Sends the examples of all operations in docs/openapi.yaml as all kinds of callers, and compares
 * the answers with the contract's x-roles. Writes them to a table in target.
 */
class RolesTest {
  /** Together they show a missing check of the session, the account, the restaurant or the job. */
  private static final Set<String> MAIN_CALLERS =
      Set.of(
          "nobody",
          "another account",
          "another restaurant's owner",
          "a cook",
          "an operator",
          "a session with a forged role");

  /** What changes a restaurant comes after what needs it as it was. */
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private final List<Callers.Entry> callers = new ArrayList<>(Callers.all());

  /** One request, and its answer, such as "200" or "404 ORDER_UNKNOWN". */
  private final class Visit {
    private final Sample sample;
    private final Callers.Entry caller;
    private final int number;
    private final String expected;
    private final Scene scene;
    private String answer;

    Visit(Sample sample, Callers.Entry caller, int number, Scene ofRefused) {
      this.sample = sample;
      this.caller = caller;
      this.number = number;
      this.expected = caller.caller().expected(sample);
      this.scene = isRefused() ? ofRefused : new Scene(frontEnd, number);
    }

    void prepare() {
      scene.prepare(sample, isRefused());
    }

    private boolean isRefused() {
      return !expected.equals(Caller.SUCCESS);
    }

    void send(OkHttpClient http) throws IOException {
      Request.Builder request = sample.request(frontEnd.url(), scene.names(), number);
      List<String> headers = caller.headers().apply(scene);
      for (int i = 0; i < headers.size(); i += 2) {
        request.header(headers.get(i), headers.get(i + 1));
      }
      try (Response response = http.newCall(request.build()).execute()) {
        answer = Integer.toString(response.code());
        if (!response.isSuccessful()) {
          answer += " " + Json.mapper().readTree(response.body().string()).path("code").asText();
        }
      } catch (AssertionError undeclared) {
        answer = "??? " + undeclared.getMessage();
      }
    }

    boolean isAsExpected() {
      return answer.startsWith(isRefused() ? expected : "2");
    }

    @Override
    public String toString() {
      return "%s as %s: expected %s, but got %s"
          .formatted(sample, caller.caller().name(), expected, answer);
    }
  }

  @Test
  void the_main_callers_may_call_what_the_contract_says_and_nothing_else() throws Exception {
    callers.removeIf(entry -> !MAIN_CALLERS.contains(entry.caller().name()));
    assertThat(callers).hasSameSizeAs(MAIN_CALLERS);
    assertAllAsExpected(Path.of("target", "roles-main.txt"));
  }

  @Test
  @Tag("slow")
  void all_others_may_call_what_the_contract_says_and_nothing_else() throws Exception {
    callers.removeIf(entry -> MAIN_CALLERS.contains(entry.caller().name()));
    assertAllAsExpected(Path.of("target", "roles-others.txt"));
  }

  private void assertAllAsExpected(Path tableFile) throws Exception {
    List<List<Visit>> rows = new ArrayList<>();

    try (FakeReplicaPort port = new FakeReplicaPort()) {
      furnish(frontEnd, port);
      OkHttpClient http =
          frontEnd
              .uncheckedClient()
              .newBuilder()
              .addInterceptor(ContractInterceptor.ofAnswers(frontEnd.coverage()))
              .build();
      for (String method : METHODS) {
        List<List<Visit>> next = rows(method, rows.size());
        List<Visit> visits = next.stream().flatMap(List::stream).toList();
        visits.forEach(Visit::prepare);
        for (Visit visit : visits) {
          visit.send(http);
          if (visit.sample.operation().path().endsWith("{restaurantId}/second-factor")) {
            // The example would take their rights from the managers of all later visits.
            frontEnd.cluster().force(new SetSecondFactorRule(FakeCluster.RESTAURANT, false));
          }
        }
        rows.addAll(next);
      }
    }
    Files.writeString(tableFile, table(rows));
    assertThat(rows).hasSizeGreaterThanOrEqualTo(Contract.shipped().operations().size());
    assertThat(rows.stream().flatMap(List::stream).filter(visit -> !visit.isAsExpected()))
        .isEmpty();
  }

  /** Creates what the contract's examples name. */
  static void furnish(RunningFrontEnd frontEnd, FakeReplicaPort port) {
    frontEnd.setClock(Rfc3339.toMillis("2026-11-21T18:00:00Z"));
    Scene.signUp(frontEnd);
    String annLee = "{\"name\":\"Ann Lee\",\"password\":\"correct horse\"}";
    assertThat(frontEnd.post("/v1/accounts", annLee, "Idempotency-Key", "ann").status())
        .isEqualTo(201);
    port.with("/admin/status", 200, FakeReplicaPort.STATUS)
        .with("/admin/chaos", 200, "{}")
        .withConnections()
        .withSafeguards()
        .with("/internal/calls/", 200, "{\"name\":\"rm1\",\"received\":true}");
    for (String name : List.of("rm1", "rm2", "rm3")) {
      frontEnd.cluster().serve(name, port.url());
    }
  }

  /** A row for each example, with a visit of each caller. */
  private List<List<Visit>> rows(String method, int before) {
    List<List<Visit>> rows = new ArrayList<>();
    for (Operation operation : Contract.shipped().operations()) {
      if (operation.method().equals(method)) {
        for (Sample sample : Sample.of(operation)) {
          int number = (before + rows.size()) * (callers.size() + 1);
          Scene ofRefused = new Scene(frontEnd, number);
          List<Visit> row = new ArrayList<>();
          for (Callers.Entry caller : callers) {
            row.add(new Visit(sample, caller, ++number, ofRefused));
          }
          rows.add(row);
        }
      }
    }
    return rows;
  }

  private String table(List<List<Visit>> rows) {
    StringBuilder table = new StringBuilder("Who may do what, by docs/openapi.yaml\n\n");
    StringBuilder head = new StringBuilder(" ".repeat(72));
    for (int i = 0; i < callers.size(); i++) {
      table.append("%3d  %s%n".formatted(i + 1, callers.get(i).caller().name()));
      head.append("%5d".formatted(i + 1));
    }
    table.append('\n').append(head).append('\n');
    for (List<Visit> row : rows) {
      table.append("%-72s".formatted(row.get(0).sample));
      for (Visit visit : row) {
        String status = visit.answer.substring(0, 3);
        table.append("%5s".formatted(visit.isAsExpected() ? status : status + "!"));
      }
      table.append('\n');
    }
    return table.append("\n! is not what the contract says.\n").toString();
  }
}
