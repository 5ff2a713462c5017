package grapevine.common.upkeep;

import static grapevine.common.upkeep.Backups.FIRST;
import static grapevine.common.upkeep.Backups.RESTORED;
import static grapevine.common.upkeep.Backups.atHour;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** U4: who was replaced, and what waits while that is unknown. */
@NullMarked
class ReplacedServerTest {
  private static final Lineage OLD = new Lineage(0, List.of("rm1.a", "rm2.c"), 9);
  private static final List<Backup> AFTER_RESTORE = List.of(atHour(1, FIRST), atHour(2, RESTORED));

  private final OutsideLease lease = new OutsideLease(at(0));

  @Test
  void a_later_generation_replaces_the_shop_until_the_operator_claims_a_higher_one() {
    assertThat(OLD.successorIn(AFTER_RESTORE)).contains(RESTORED);
    assertThat(OLD.claiming(2).successorIn(AFTER_RESTORE)).isEmpty();
    assertThat(OLD.claiming(2).generationIn(AFTER_RESTORE, false))
        .isEqualTo(new Generation(2, "rm1.a"));
  }

  @Test
  void a_restore_that_was_never_started_loses_against_the_next_one() {
    assertThat(new Lineage(1, List.of("rm1.z"), 9).successorIn(AFTER_RESTORE)).contains(RESTORED);
  }

  @Test
  void a_single_machine_that_a_clone_has_outranked_begins_a_new_generation() {
    List<Backup> all = List.of(atHour(20, FIRST));

    assertThat(new Lineage(0, List.of("rm1.a"), 9).generationIn(all, true).number()).isEqualTo(1);
    assertThat(OLD.generationIn(all, false)).as("it may only be behind its peers").isEqualTo(FIRST);
  }

  @Test
  void nothing_is_called_after_a_start_or_a_gap_until_the_repository_has_answered() {
    assertThat(lease.mayCallOutside(at(0)) || lease.mayAlert(at(0))).isFalse();
    lease.confirmed(at(0), at(1));
    assertThat(lease.mayCallOutside(at(2))).isTrue();

    Now suspended = new Now(at(3_600).millis(), at(3).nanos());
    assertThat(lease.mayCallOutside(suspended)).isFalse();
    lease.confirmed(at(2), suspended);
    assertThat(lease.mayCallOutside(suspended)).as("that answer is from before").isFalse();
    assertThat(lease.isCheckDue(suspended)).isTrue();
  }

  @Test
  void without_storage_alerts_go_out_and_each_customer_opens_the_rest_for_a_quarter_of_an_hour() {
    lease.failed(at(1));
    assertThat(lease.mayAlert(at(1))).isTrue();
    assertThat(lease.mayCallOutside(at(1))).isFalse();

    lease.used(at(2));
    for (int second = 2; second < 902; second += 10) {
      assertThat(lease.mayCallOutside(at(second))).isTrue();
    }
    assertThat(lease.mayCallOutside(at(902))).isFalse();
  }

  @Test
  void storage_that_hangs_keeps_a_customer_waiting_for_ten_seconds() {
    lease.used(at(1));

    assertThat(lease.mayCallOutside(at(9))).isFalse();
    assertThat(lease.mayCallOutside(at(10))).isTrue();
  }

  private static Now at(long second) {
    return new Now(TimeUnit.SECONDS.toMillis(second), TimeUnit.SECONDS.toNanos(second));
  }
}
