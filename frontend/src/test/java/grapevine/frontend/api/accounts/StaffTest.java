package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.Bounds;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import java.io.IOException;
import java.util.List;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restaurant's staff. {@code RolesTest} tries every route as each of them. */
@Timeout(60)
class StaffTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
  }

  @Test
  void a_job_counts_at_its_own_restaurant_only() {
    Person manager = takeaway.hire("mia", StaffRole.MANAGER);
    String other = "/v1/restaurants/" + new Shop(frontEnd).id();
    assertThat(manager.get(takeaway.path() + "/takings").status()).isEqualTo(200);
    assertThat(manager.get(other + "/takings").refusal()).isEqualTo("403 NOT_ALLOWED");
    assertThat(manager.get(other + "/orders").refusal()).isEqualTo("403 NOT_ALLOWED");
  }

  @Test
  void a_new_job_counts_at_once_and_the_session_names_its_permissions() {
    Person kim = takeaway.hire("kim", StaffRole.COOK);
    assertThat(kim.get(takeaway.path() + "/takings").refusal()).isEqualTo("403 NOT_ALLOWED");

    done(setJob("kim", "MANAGER"));

    assertThat(kim.get(takeaway.path() + "/takings").status()).isEqualTo(200);
    assertThat(kim.get("/v1/sessions").json().path("permissions").path(takeaway.id()))
        .extracting(JsonNode::asText)
        .containsExactly("COOK", "MANAGE");
  }

  @Test
  void a_mistyped_name_lets_no_stranger_into_the_kitchen() {
    Person.account(frontEnd, "ann", Role.CUSTOMER);
    for (String job : List.of("MANAGER", "COOK", "DRIVER")) {
      assertThat(setJob("ann", job).refusal()).isEqualTo("400 FIELD_INVALID");
    }
    assertThat(takeaway.owner().ids(takeaway.path() + "/staff")).isEmpty();
  }

  @Test
  void a_courier_is_not_hired_without_accepting() {
    Person wes = Person.account(frontEnd, "wes", Role.COURIER);
    HttpAnswer refused = setJob("wes", "DRIVER");
    assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(refused.text("detail")).contains("POST /v1/links");
    assertThat(takeaway.owner().ids(takeaway.path() + "/staff")).isEmpty();

    done(acceptAsDriver(wes));

    assertThat(takeaway.owner().ids(takeaway.path() + "/staff")).containsExactly("wes");
  }

  @Test
  void a_change_of_role_does_not_bring_back_somebody_who_was_just_dismissed() {
    takeaway.hire("kim", StaffRole.COOK);
    Person owner = takeaway.owner();
    frontEnd
        .cluster()
        .beforeNextDecision(
            () -> frontEnd.cluster().force(new SetStaffRole(takeaway.id(), "kim", null)));

    assertThat(owner.put(takeaway.path() + "/staff/kim", "{'job':'MANAGER'}").status())
        .isEqualTo(404);
    assertThat(takeaway.owner().ids(takeaway.path() + "/staff")).isEmpty();
  }

  @Test
  void a_restaurant_approves_a_courier_for_its_own_deliveries_only() {
    Person wes = Person.account(frontEnd, "wes", Role.COURIER);
    String id = takeaway.accepted();
    done(acceptAsDriver(wes));
    wes.work(id, "claim");
    assertThat(wes.get("/v1/deliveries").refusal()).isEqualTo("403 NOT_APPROVED");
  }

  @Test
  void a_removed_cooks_stream_ends_and_other_front_ends_refuse_within_five_seconds()
      throws IOException {
    Person kim = takeaway.hire("kim", StaffRole.COOK);
    try (Response stream = kim.watch("orders:" + takeaway.id())) {
      StreamedEvent.next(stream);
      // As if at another front end.
      frontEnd.cluster().force(new SetStaffRole(takeaway.id(), "kim", null));
      StreamedEvent.requireEnd(stream);
    }
    frontEnd.skipMillis(5_000);
    assertThat(kim.get(takeaway.path() + "/orders").refusal()).isEqualTo("403 NOT_ALLOWED");
  }

  @Test
  void a_deleted_account_leaves_the_staff() {
    done(takeaway.hire("kim", StaffRole.COOK).delete("/v1/accounts/kim"));
    assertThat(takeaway.owner().ids(takeaway.path() + "/staff")).isEmpty();
  }

  @Test
  void a_full_staff_takes_nobody_and_the_link_waits_for_a_place() {
    for (int n = 0; n < Bounds.STAFF; n++) {
      frontEnd.bearer("cook" + n, Role.CUSTOMER);
      frontEnd.cluster().force(new SetStaffRole(takeaway.id(), "cook" + n, StaffRole.COOK));
    }
    String use =
        "{'secret':'%s','name':'Kim','password':'olives and oil'}"
            .formatted(takeaway.invite(StaffRole.COOK));
    Person kim = Person.guest(frontEnd);
    assertThat(kim.post("/v1/links/use", use).refusal()).isEqualTo("409 STAFF_FULL");

    done(takeaway.owner().delete(takeaway.path() + "/staff/cook0"));

    done(kim.post("/v1/links/use", use));
  }

  @Test
  void a_person_has_a_limited_number_of_jobs() {
    Person dev = Person.account(frontEnd, "dev", Role.COURIER);
    for (int n = 0; n < Bounds.JOBS; n++) {
      frontEnd.cluster().force(new SetStaffRole("r" + n, "dev", StaffRole.DRIVER));
    }
    assertThat(acceptAsDriver(dev).refusal()).isEqualTo("409 STAFF_FULL");
  }

  private HttpAnswer acceptAsDriver(Person courier) {
    return courier.post("/v1/links/use", "{'secret':'" + takeaway.invite(StaffRole.DRIVER) + "'}");
  }

  private HttpAnswer setJob(String name, String job) {
    return takeaway.owner().put(takeaway.path() + "/staff/" + name, "{'job':'" + job + "'}");
  }
}
