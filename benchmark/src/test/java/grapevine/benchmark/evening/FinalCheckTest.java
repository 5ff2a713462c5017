package grapevine.benchmark.evening;

import static grapevine.benchmark.evening.FinalCheck.faultOf;
import static grapevine.benchmark.evening.Shown.order;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.benchmark.evening.Findings.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class FinalCheckTest {
  private static final String A = order("o-a", "PLACED");
  private static final String B = order("o-b", "PLACED");
  private static final List<String> PREPARING = List.of("PLACED", "ACCEPTED", "PREPARING");

  private final Shown shown = new Shown("w", 50);

  @Test
  void a_screen_is_right_whichever_replica_manager_has_answered() {
    shown.list(A, B);
    String settled = A.replace("false,\"durability\":2", "true,\"durability\":3");
    assertThat(settled).isNotEqualTo(A);
    assertThat(faultOf(shown.screen, SeenOrder.allIn(settled + B), false)).isEmpty();
  }

  @Test
  void a_screen_is_wrong_if_an_order_is_missing_extra_misplaced_or_different() {
    shown.list(A, B);
    String otherDish = B.replace("\"quantity\":1", "\"quantity\":2");
    for (String read :
        List.of(
            A, A + B + order("o-c", "PLACED"), B + A, A + otherDish, A + order("o-b", "READY"))) {
      assertThat(faultOf(shown.screen, SeenOrder.allIn(read), false)).as(read).isPresent();
    }
    assertThat(faultOf(shown.screen, SeenOrder.allIn(A + B), true)).isPresent();
  }

  @Test
  void a_screen_without_a_list_is_not_an_empty_one() {
    assertThat(faultOf(shown.screen, List.of(), false)).isPresent();
  }

  @Test
  void an_order_may_have_a_step_whose_answer_was_lost() {
    String read = order("o-a", "PREPARING", "a-1", PREPARING);
    assertThat(faultOf(read, OrderStep.PREPARE, "a-1")).isEmpty();
    assertThat(faultOf(read, OrderStep.CLAIM, "a-1")).isEmpty();
  }

  @Test
  void an_order_is_wrong_if_an_acknowledged_step_is_lost_or_there_twice() {
    List<String> twice = List.of("PLACED", "ACCEPTED", "ACCEPTED");
    assertThat(faultOf(order("o-a", "PREPARING", "a-1", PREPARING), OrderStep.READY, "a-1"))
        .isPresent();
    assertThat(faultOf(order("o-a", "ACCEPTED", "a-1", PREPARING), OrderStep.PREPARE, "a-1"))
        .isPresent();
    assertThat(faultOf(order("o-a", "PREPARING", null, PREPARING), OrderStep.CLAIM, "a-1"))
        .isPresent();
    assertThat(faultOf(order("o-a", "ACCEPTED", null, twice), OrderStep.ACCEPT, "a-1")).isPresent();
  }

  @Test
  void one_wrong_event_fails_the_run() {
    Findings findings = new Findings();
    findings.add(Outcome.SCREEN_RIGHT, "fine");
    assertThat(findings.summary().right()).isTrue();
    findings.wrongEvent("went back");
    assertThat(findings.summary().right()).isFalse();
    assertThat(findings.summary().examples()).containsExactly("went back");
  }
}
