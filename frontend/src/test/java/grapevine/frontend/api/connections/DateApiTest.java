package grapevine.frontend.api.connections;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.machine.DateStatus;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The front end's part. {@code WrongClockPageTest} has a real machine. */
@NullMarked
class DateApiTest {
  private static final String DATE = "/v1/office/date";
  private static final String TODAY = "{'date':'2026-01-07'}";
  private static final String NOON = "2026-01-07T12:00:00Z";
  private static final String AUDITED = "/v1/record?kind=DATE_CONFIRMED";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  @AutoClose private final FakeReplicaPort first = new FakeReplicaPort().withSafeguards();
  @AutoClose private final FakeReplicaPort second = new FakeReplicaPort().withSafeguards();
  private Person operator;

  @BeforeEach
  void start() {
    frontEnd.cluster().serve("rm1", first.url());
    frontEnd.cluster().serve("rm2", second.url());
    operator = Person.withCredential(frontEnd);
  }

  @Test
  void one_confirmation_reaches_every_machine_and_the_audit_log() {
    frontEnd.cluster().raiseLevel();
    assertThat(operator.put(DATE, TODAY).text("trusted")).isEqualTo("true");
    assertThat(first.asked()).anyMatch(request -> request.startsWith("PUT /date"));
    assertThat(second.asked()).anyMatch(request -> request.startsWith("PUT /date"));
    assertThat(operator.get(AUDITED).json().path("items")).hasSize(1);
  }

  @Test
  void during_the_waiting_day_it_works_beside_the_previous_release_without_an_audit_entry() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    second.with(DateStatus.PATH, 403, "{}");
    assertThat(operator.put(DATE, TODAY).json().path("replicaManagers")).hasSize(1);
    assertThat(operator.get("/v1/record").json().toString()).doesNotContain("DATE_CONFIRMED");
  }

  @Test
  void the_machine_whose_clock_shows_another_day_is_named() {
    second.with(
        DateStatus.PATH, 200, Json.text(new DateStatus(false, "2028-01-07T12:00:00Z", NOON)));
    assertThat(operator.get(DATE).text("trusted")).isEqualTo("false");
    assertThat(operator.put(DATE, TODAY).text("detail"))
        .startsWith("The clock of rm2 shows 2028-01-07, not 2026-01-07.");
  }

  @Test
  void only_an_operator_confirms_and_only_with_a_date() {
    assertThat(frontEnd.get(DATE).status()).isEqualTo(401);
    assertThat(operator.put(DATE, "{}").status()).isEqualTo(400);
    assertThat(operator.put(DATE, "{'date':'today'}").status()).isEqualTo(400);
    assertThat(first.asked()).isEmpty();
  }
}
