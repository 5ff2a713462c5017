package grapevine.faults.storm;

import static grapevine.faults.storm.ForcedOperation.CLAIM;
import static grapevine.faults.storm.ForcedOperation.RELEASE;
import static grapevine.faults.storm.ForcedOperation.STOCK;
import static grapevine.faults.storm.ForcedOperation.TAKE;
import static grapevine.faults.storm.Line.Result.DONE;
import static grapevine.faults.storm.Line.Result.NOT_TAKEN;
import static grapevine.faults.storm.Line.Result.REFUSED;
import static grapevine.faults.storm.Line.Result.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.faults.storm.Line.Forced;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
  @Test
  void a_name_has_one_owner() {
    assertThat(isLinearizable(claim("a", 0, 9, DONE), claim("b", 1, 2, REFUSED))).isTrue();
    assertThat(isLinearizable(claim("a", 0, 9, DONE), claim("b", 1, 2, DONE))).isFalse();
  }

  @Test
  void a_refusal_cannot_end_before_its_cause_begins() {
    assertThat(isLinearizable(claim("b", 0, 1, REFUSED), claim("a", 2, 3, DONE))).isFalse();
  }

  @Test
  void an_unknown_outcome_may_take_effect_late_or_never() {
    Forced unknown = claim("a", 0, 1, UNKNOWN);

    assertThat(isLinearizable(unknown, claim("b", 5, 6, DONE))).isTrue();
    assertThat(
            isLinearizable(
                unknown,
                claim("b", 2, 3, DONE),
                update(RELEASE, "b", 0, 4, 5, DONE),
                claim("b", 8, 9, REFUSED)))
        .isTrue();
  }

  @Test
  void an_update_that_was_not_taken_explains_no_refusal() {
    assertThat(isLinearizable(claim("a", 0, 1, NOT_TAKEN), claim("b", 5, 6, REFUSED))).isFalse();
  }

  @Test
  void a_released_delivery_is_free_at_once() {
    assertThat(
            isLinearizable(
                claim("a", 0, 1, DONE),
                update(RELEASE, "a", 0, 2, 3, DONE),
                claim("b", 4, 5, REFUSED)))
        .isFalse();
  }

  @Test
  void portions_are_neither_oversold_nor_withheld() {
    Forced stock = update(STOCK, "kitchen", 3, 0, 1, DONE);
    Forced two = update(TAKE, "a", 2, 2, 5, DONE);

    assertThat(isLinearizable(stock, two, update(TAKE, "b", 2, 3, 4, REFUSED))).isTrue();
    assertThat(isLinearizable(stock, two, update(TAKE, "b", 2, 3, 4, DONE))).isFalse();
    assertThat(isLinearizable(stock, two, update(TAKE, "b", 1, 6, 7, REFUSED))).isFalse();
  }

  @Test
  void whatever_one_machine_answers_passes_however_the_calls_overlap() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      List<Forced> updates = new ArrayList<>();
      String holder = "";
      for (long at = 0; at < 200; at += 10) {
        String by = "driver " + random.nextInt(3);
        boolean isClaim = random.nextBoolean();
        boolean isDone = holder.isEmpty() || holder.equals(by);
        holder = !isDone ? holder : isClaim ? by : "";
        Line.Result result = random.nextInt(8) == 0 ? UNKNOWN : isDone ? DONE : REFUSED;
        long start = at - random.nextInt(40);
        updates.add(
            update(isClaim ? CLAIM : RELEASE, by, 0, start, at + random.nextInt(40), result));
      }
      Collections.shuffle(updates, random);

      assertThat(Linearizability.violations(updates)).as("seed %d", seed).isEmpty();
    }
  }

  private static boolean isLinearizable(Forced... updates) {
    return Linearizability.violations(List.of(updates)).isEmpty();
  }

  private static Forced claim(String by, long start, long end, Line.Result result) {
    return update(CLAIM, by, 0, start, end, result);
  }

  private static Forced update(
      ForcedOperation operation, String by, int amount, long start, long end, Line.Result result) {
    return new Forced("it", operation, by, amount, start, end, result);
  }
}
