package grapevine.protocol;

import static grapevine.protocol.Examples.callId;
import static grapevine.protocol.Examples.member;
import static grapevine.protocol.Examples.only;
import static grapevine.protocol.FrontEndBench.SILENT_TICKS;
import static grapevine.protocol.FrontEndBench.newFrontEnd;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * R19: every member that can be reached is asked, whichever comes first: links, reports or lists of
 * members.
 */
class ReplicaSelectorTest {
  private static final FrontEndInput ONLY_RM1 = new FrontEndInput.Replicas(List.of("rm1"));
  private static final FrontEndInput ALL = new FrontEndInput.Replicas(List.of("rm1", "rm2", "rm3"));

  private long lastCall;

  /** The links of rm2 and rm3 stay open all the time, so no input reports them again. */
  @Test
  void a_member_that_is_listed_again_is_asked_over_the_link_that_stayed_open() {
    FrontEnd frontEnd = newFrontEnd("rm1", "rm2", "rm3");
    frontEnd.step(ONLY_RM1);
    assertThat(asked(frontEnd)).containsExactly("rm1");
    frontEnd.step(ALL);
    assertThat(asked(frontEnd)).hasSize(2);
    frontEnd.step(new FrontEndInput.Link("rm1", false));
    assertThat(asked(frontEnd)).containsExactlyInAnyOrder("rm2", "rm3");
  }

  @Test
  void the_replica_manager_in_the_same_process_is_asked_first_unless_it_is_overloaded() {
    List<String> names = List.of("rm1", "rm2", "rm3");
    FrontEnd frontEnd =
        new FrontEnd(FrontEndSettings.standard(names, 2).withLocal(Optional.of("rm2")));
    names.forEach(name -> frontEnd.step(new FrontEndInput.Link(name, true)));

    assertThat(asked(frontEnd)).startsWith("rm2").hasSize(2);
    assertThat(asked(frontEnd)).startsWith("rm2").hasSize(2);
    frontEnd.step(report("rm2", ReplicaStatus.OVERLOADED));
    assertThat(asked(frontEnd)).containsExactlyInAnyOrder("rm1", "rm3");
  }

  @Test
  void a_cancelled_query_is_not_owed_any_more() {
    FrontEnd frontEnd = newFrontEnd("rm1", "rm2", "rm3");
    List<String> first = asked(frontEnd);
    frontEnd.step(new FrontEndInput.Cancelled(first.get(1)));

    assertThat(asked(frontEnd)).contains(first.get(1)).doesNotContain(first.get(0));
  }

  @Test
  void links_reports_and_members_may_come_in_any_order() {
    List<FrontEndInput> news =
        List.of(
            new FrontEndInput.Link("rm2", true),
            report("rm2", ReplicaStatus.ACTIVE),
            ONLY_RM1,
            ALL);
    for (List<FrontEndInput> order : ordersOf(news)) {
      FrontEnd frontEnd = newFrontEnd("rm1");
      order.forEach(frontEnd::step);
      frontEnd.step(ALL);
      assertThat(asked(frontEnd)).as("%s", order).containsExactlyInAnyOrder("rm1", "rm2");
    }
  }

  @Test
  void the_reported_status_of_a_member_still_counts_when_it_is_listed_again() {
    FrontEnd frontEnd = newFrontEnd("rm1", "rm2", "rm3");
    frontEnd.step(ONLY_RM1);
    frontEnd.step(report("rm2", ReplicaStatus.OFFLINE));
    frontEnd.step(ALL);
    assertThat(asked(frontEnd)).containsExactlyInAnyOrder("rm1", "rm3");
  }

  /** The end of an old link may be reported after the beginning of the next. */
  @Test
  void one_that_is_heard_is_asked_although_its_link_is_reported_closed() {
    FrontEnd frontEnd = newFrontEnd("rm1", "rm2");
    frontEnd.step(new FrontEndInput.Link("rm2", false));
    assertThat(asked(frontEnd)).containsExactly("rm1");
    frontEnd.step(report("rm2", ReplicaStatus.ACTIVE));
    assertThat(asked(frontEnd)).containsExactlyInAnyOrder("rm1", "rm2");
    for (int i = 0; i < SILENT_TICKS; i++) {
      frontEnd.step(new FrontEndInput.Tick());
    }
    assertThat(asked(frontEnd)).containsExactly("rm1");
  }

  @Test
  void one_that_left_and_has_no_link_is_forgotten() {
    FrontEnd frontEnd = newFrontEnd("rm1", "rm2");
    frontEnd.step(ONLY_RM1);
    frontEnd.step(new FrontEndInput.Link("rm2", false));
    frontEnd.step(ALL);
    assertThat(frontEnd.replicas())
        .filteredOn(view -> view.name().equals("rm2"))
        .singleElement()
        .satisfies(view -> assertThat(view.isUp()).isFalse());
    assertThat(asked(frontEnd)).containsExactly("rm1");
  }

  private List<String> asked(FrontEnd frontEnd) {
    long call = ++lastCall;
    List<FrontEndEffect> effects =
        frontEnd.step(
            new FrontEndInput.Update(call, callId(call), Token.EMPTY, 7, Payload.of("order")));
    return only(FrontEndEffect.Send.class, effects).stream()
        .map(FrontEndEffect.Send::replica)
        .toList();
  }

  private static FrontEndInput report(String name, ReplicaStatus status) {
    return new FrontEndInput.Report(name, status, Examples.report(member(name)));
  }

  private static List<List<FrontEndInput>> ordersOf(List<FrontEndInput> news) {
    if (news.isEmpty()) {
      return List.of(List.of());
    }
    List<List<FrontEndInput>> orders = new ArrayList<>();
    for (FrontEndInput first : news) {
      List<FrontEndInput> others = new ArrayList<>(news);
      others.remove(first);
      for (List<FrontEndInput> rest : ordersOf(others)) {
        List<FrontEndInput> order = new ArrayList<>(List.of(first));
        order.addAll(rest);
        orders.add(order);
      }
    }
    return orders;
  }
}
