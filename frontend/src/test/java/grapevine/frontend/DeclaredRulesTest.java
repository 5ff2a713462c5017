package grapevine.frontend;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.common.security.KeyPurpose;
import grapevine.frontend.contract.Caller;
import grapevine.frontend.contract.Contract;
import grapevine.frontend.contract.Operation;
import grapevine.frontend.contract.Sample;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.http.OpenApiRoute;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RouteRules;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.tablets.PairTablet;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes every route from docs/openapi.yaml, and checks its x-recent-password and x-audit. */
@NullMarked
class DeclaredRulesTest {
  private static final String PASSWORD = "x-recent-password";
  private static final String AUDIT = "x-audit";
  private static final String TABLET = "a tablet";
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");

  /** A machine of serve writes these entries. RevokeKitTest and StripeKeyTest run a real one. */
  private static final List<String> WRITTEN_BY_MACHINES =
      List.of("/v1/office/backups", "/v1/office/ping", "/v1/office/stripe");

  /** These write an entry only in a case that their example does not show. */
  private static final Set<String> TESTED_ELSEWHERE =
      Set.of(
          // AuditLogApiTest
          "GET /v1/personal-data",
          "PUT /v1/restaurants/{restaurantId}/profile",
          "PUT /v1/restaurants/{restaurantId}/drivers",
          "PUT /v1/webhooks/{webhookId}",
          "POST /v1/orders/{orderId}/cancel",
          "POST /v1/orders/{orderId}/shorten",
          "POST /v1/links/use",
          "PUT /v1/restaurants/{restaurantId}/owner",
          // BlockTest
          "DELETE /v1/restaurants/{restaurantId}/blocks/{blockId}",
          // LedgerApiTest
          "POST /v1/orders/{orderId}/refunds/{refundId}/repaid",

          // VoidRuleTest
          "PUT /v1/restaurants/{restaurantId}/discrepancies/{discrepancyId}/settlement");

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private final SoftAssertions softly = new SoftAssertions();
  private int scenes;

  @Test
  void every_route_that_changes_anything_declares_both_rules() {
    for (Operation operation : Contract.shipped().operations()) {
      JsonNode password = operation.declared(PASSWORD);
      JsonNode audit = operation.declared(AUDIT);
      if (!operation.method().equals("GET")
          || !password.isMissingNode()
          || !audit.isMissingNode()) {
        softly
            .assertThat(password.isBoolean() || password.isArray())
            .as("%s of %s", PASSWORD, operation)
            .isTrue();
        softly
            .assertThat(audit.toString().equals("false") || audit.isArray())
            .as("%s of %s", AUDIT, operation)
            .isTrue();
      }
    }
    softly.assertAll();
  }

  /** A misspelt field would never ask for the password. */
  @Test
  void the_front_end_reads_the_declarations_and_they_name_real_fields() {
    for (Operation operation : Contract.shipped().operations()) {
      RouteRules rules = rulesOf(operation);
      JsonNode password = operation.declared(PASSWORD);
      softly
          .assertThat(rules.alwaysNeedsPassword())
          .as("%s", operation)
          .isEqualTo(password.asBoolean());
      softly.assertThat(rules.sensitiveFields()).as("%s", operation).hasSize(password.size());
      softly
          .assertThat(rules.auditKinds())
          .as("%s", operation)
          .hasSize(operation.declared(AUDIT).size());
      rules
          .sensitiveFields()
          .forEach(
              field ->
                  softly.assertThat(operation.fields()).as("%s", operation).contains(field.name()));
      if (password.asBoolean() || password.isArray()) {
        softly
            .assertThat(operation.declares(ProblemCode.PASSWORD_REQUIRED))
            .as("403 of %s", operation)
            .isTrue();
      }
    }
    softly.assertAll();
  }

  @ParameterizedTest(name = "on the waiting day: {0}")
  @ValueSource(booleans = {false, true})
  void no_old_session_can_do_what_needs_a_recent_password(boolean isWaitingDay) throws IOException {
    Scene.signUp(frontEnd);
    Map<String, String> sessions = oldSessions();
    List<Request> requests = new ArrayList<>();
    Contract.shipped()
        .operations()
        .forEach(operation -> requests.addAll(sensitiveRequests(operation)));
    if (isWaitingDay) {
      frontEnd.cluster().isOnWaitingDay(Duration.ofHours(20));
      // Nobody can enrol yet, and that is said first.
      requests.removeIf(
          it -> it.method().equals("PUT") && it.url().encodedPath().equals("/v1/second-factor"));
    }
    int rows = frontEnd.cluster().rows().size();

    for (Request request : requests) {
      for (Map.Entry<String, String> session : sessions.entrySet()) {
        softly
            .assertThat(
                answer(
                    request.newBuilder().header("Authorization", "Bearer " + session.getValue())))
            .as("%s %s as %s", request.method(), request.url(), session.getKey())
            .isEqualTo(
                session.getKey().equals(TABLET) ? "403 NOT_ALLOWED" : "403 PASSWORD_REQUIRED");
      }
    }

    softly.assertAll();
    assertThat(requests).hasSizeGreaterThan(40);
    assertThat(frontEnd.cluster().rows()).hasSize(rows);
  }

  @Test
  void every_route_writes_the_audit_entries_that_it_declares_and_no_others() throws Exception {
    try (FakeReplicaPort port = new FakeReplicaPort()) {
      RolesTest.furnish(frontEnd, port);
      for (String method : METHODS) {
        // All orders are placed first, because one of the requests pauses the restaurant.
        Map<Operation, List<Request>> examples = new LinkedHashMap<>();
        for (Operation operation : Contract.shipped().operations()) {
          // No example can have a valid code, so SecondFactorTest checks those entries.
          if (operation.method().equals(method)
              && !operation.declared(AUDIT).isMissingNode()
              && !operation.path().contains("/second-factor")) {
            examples.put(
                operation,
                Sample.of(operation).stream().flatMap(it -> allowedRequest(it).stream()).toList());
          }
        }
        for (Map.Entry<Operation, List<Request>> example : examples.entrySet()) {
          checkEntries(example.getKey(), example.getValue());
        }
      }
    }
    softly.assertAll();
  }

  private void checkEntries(Operation operation, List<Request> requests) throws IOException {
    Set<String> written = new TreeSet<>();
    for (Request request : requests) {
      giveSomethingToChange(operation, request);
      written.addAll(kindsWrittenBy(request));
    }
    List<String> declared = rulesOf(operation).auditKinds().stream().map(Enum::name).toList();
    softly.assertThat(declared).as("declared entries of %s", operation).containsAll(written);
    if (!declared.isEmpty()
        && !TESTED_ELSEWHERE.contains(operation.toString())
        && WRITTEN_BY_MACHINES.stream().noneMatch(operation.path()::startsWith)) {
      softly.assertThat(written).as("entries of %s", operation).isNotEmpty();
    }
  }

  /** A request that changes nothing gets no entry. */
  private void giveSomethingToChange(Operation operation, Request request) {
    FakeCluster cluster = frontEnd.cluster();
    String last = request.url().pathSegments().get(request.url().pathSize() - 1);
    switch (operation.toString().replace("/v1/restaurants/{restaurantId}", "")) {
      case "PUT /v1/settings" -> cluster.force(new ChangeSettings(null, null, true, null));
      case "PUT /staff/{name}", "DELETE /staff/{name}" ->
          cluster.force(new SetStaffRole(FakeCluster.RESTAURANT, last, StaffRole.COOK));
      case "DELETE /tablets/{tabletId}" ->
          cluster.force(new PairTablet(last, FakeCluster.RESTAURANT, "Counter", 1));
      default -> {}
    }
  }

  /** The example, from an operator if that is allowed, because operators get the most entries. */
  private Optional<Request> allowedRequest(Sample sample) {
    List<Callers.Entry> allowed =
        Callers.all().stream()
            .filter(entry -> entry.caller().expected(sample).equals(Caller.SUCCESS))
            .sorted(Comparator.comparing(entry -> !entry.caller().roles().contains("OPERATOR")))
            .toList();
    if (allowed.isEmpty()) {
      return Optional.empty();
    }
    Scene scene = new Scene(frontEnd, ++scenes);
    scene.prepare(sample, false);
    Request.Builder request = sample.request(frontEnd.url(), scene.names(), scenes);
    List<String> headers = allowed.get(0).headers().apply(scene);
    for (int i = 0; i < headers.size(); i += 2) {
      request.header(headers.get(i), headers.get(i + 1));
    }
    return Optional.of(request.build());
  }

  private List<String> kindsWrittenBy(Request request) throws IOException {
    Person site = Person.withCredential(frontEnd);
    List<String> before = site.ids("/v1/record?limit=10");
    softly
        .assertThat(answer(request.newBuilder()))
        .as("%s %s", request.method(), request.url())
        .startsWith("2");
    List<String> kinds = new ArrayList<>();
    for (JsonNode entry : done(site.get("/v1/record?limit=10")).path("items")) {
      if (!before.contains(entry.path("id").asText())) {
        kinds.add(entry.path("kind").asText());
      }
    }
    return kinds;
  }

  /** One request for a route that always asks, and otherwise one for each field that does. */
  private List<Request> sensitiveRequests(Operation operation) {
    RouteRules rules = rulesOf(operation);
    if (!rules.alwaysNeedsPassword() && rules.sensitiveFields().isEmpty()) {
      return List.of();
    }
    Sample sample = Sample.of(operation).get(0);
    Scene scene = new Scene(frontEnd, ++scenes);
    scene.prepare(sample, true);
    Request example = sample.request(frontEnd.url(), scene.names(), scenes).build();
    return rules.alwaysNeedsPassword()
        ? List.of(example)
        : rules.sensitiveFields().stream().map(field -> withOnly(field.name(), example)).toList();
  }

  private static Request withOnly(String field, Request example) {
    if (example.method().equals("GET")) {
      return example
          .newBuilder()
          .url(example.url().newBuilder().query(field + "=x").build())
          .build();
    }
    String body = Json.text(Map.of(field, field.endsWith("Ids") ? List.of("x") : "x"));
    return example
        .newBuilder()
        .method(example.method(), RequestBody.create(body, RunningFrontEnd.JSON))
        .build();
  }

  /** All are an hour old, and have just been renewed without a password. */
  private Map<String, String> oldSessions() {
    Map<String, String> sessions = new LinkedHashMap<>();
    for (String name :
        List.of(Scene.OPERATOR, Scene.OWNER, Scene.MANAGER, Scene.COOK, Scene.ANN, Scene.COURIER)) {
      sessions.put(name, logIn(name, ""));
    }
    sessions.put(
        "an operator with the old flag", logIn(Scene.OPERATOR, ",'reauthentication':true"));
    sessions.put(
        "an operator who declines the old flag",
        logIn(Scene.OPERATOR, ",'reauthentication':false"));
    String ofPreviousRelease = withoutTimeOfAuthentication(logIn(Scene.OPERATOR, ""));
    sessions.put("an operator's session of the previous release", ofPreviousRelease);
    HttpAnswer paired =
        Person.account(frontEnd, Scene.OWNER, Role.RESTAURANT)
            .post("/v1/restaurants/" + FakeCluster.RESTAURANT + "/tablets", "{'name':'Counter'}");
    frontEnd.skipMillis(Duration.ofHours(1).toMillis());
    sessions.replaceAll(
        (name, session) ->
            done(frontEnd.put("/v1/sessions", "{}", "Authorization", "Bearer " + session))
                .path("session")
                .asText());
    sessions.put("the previous release's session without a renewal", ofPreviousRelease);
    sessions.put(TABLET, done(paired).path("session").asText());
    return sessions;
  }

  private String logIn(String name, String more) {
    String body = "{'name':'%s','password':'%s'%s}".formatted(name, FakeCluster.PASSWORD, more);
    return done(Person.guest(frontEnd).ask("/v1/sessions", body)).path("session").asText();
  }

  private String withoutTimeOfAuthentication(String token) {
    SessionSigner.Verdict verdict =
        new SessionSigner(RunningFrontEnd.KEY).verify(token, frontEnd.nowMillis());
    Session session = ((SessionSigner.Verdict.Valid) verdict).session();
    ObjectNode fields = Json.mapper().valueToTree(session);
    assertThat(fields.remove("authenticatedAtMillis")).isNotNull();
    return RunningFrontEnd.KEY.keyFor(KeyPurpose.SESSION).sign(Json.bytes(fields), 32);
  }

  private String answer(Request.Builder request) throws IOException {
    try (Response response = frontEnd.uncheckedClient().newCall(request.build()).execute()) {
      return response.isSuccessful()
          ? Integer.toString(response.code())
          : response.code()
              + " "
              + Json.mapper().readTree(response.body().string()).path("code").asText();
    }
  }

  private static RouteRules rulesOf(Operation operation) {
    return OpenApiRoute.ALL.values().stream()
        .filter(
            route ->
                route.method().equals(operation.method()) && route.path().equals(operation.path()))
        .findFirst()
        .orElseThrow()
        .rules();
  }
}
