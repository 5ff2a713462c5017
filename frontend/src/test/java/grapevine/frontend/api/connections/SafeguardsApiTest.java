package grapevine.frontend.api.connections;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.machine.OfficeCall;
import grapevine.frontend.fake.FakeReplicaPort;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The front end's part. {@code BackupProcessTest} has a real machine. */
@NullMarked
class SafeguardsApiTest {
  private static final String BACKUPS = "/v1/office/backups";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  @AutoClose private final FakeReplicaPort port = new FakeReplicaPort();
  private Person operator;

  @BeforeEach
  void start() {
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().serve("rm1", port.url());
    operator = Person.withCredential(frontEnd);
  }

  @Test
  void without_serve_nothing_is_claimed_and_nothing_can_be_set() {
    assertThat(operator.get("/v1/office/problems").text("available")).isEqualTo("false");
    assertThat(operator.get(BACKUPS).text("available")).isEqualTo("false");
    assertThat(operator.put(BACKUPS, "{'destination':'/mnt/b'}").text("detail"))
        .contains("grapevine serve");
  }

  @Test
  void the_operator_reads_why_the_machine_has_refused() {
    port.with(OfficeCall.PATH, 409, "{\"detail\":\"/mnt/b is full.\"}");

    HttpAnswer refused = operator.put(BACKUPS, "{'destination':'/mnt/b'}");

    assertThat(refused.text("code")).isEqualTo("SETTING_REFUSED");
    assertThat(refused.text("detail")).isEqualTo("/mnt/b is full.");
  }

  @Test
  void nobody_but_an_operator_gets_the_kit_or_the_problems() {
    assertThat(frontEnd.post(BACKUPS + "/kit", "").status()).isEqualTo(401);
    assertThat(frontEnd.get("/v1/office/problems").status()).isEqualTo(401);
    assertThat(port.asked()).isEmpty();
  }
}
