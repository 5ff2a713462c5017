package grapevine.database;

import static grapevine.database.Samples.ME;
import static grapevine.database.Samples.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableWriteScheduleTest {
  private static final MemberId THIRD = new MemberId("rm3", 33);
  private static final List<Member> THREE = Samples.members(ME, OTHER, THIRD);

  @Test
  void members_take_turns_at_equal_distances() {
    assertThat(writes(ME, THREE, 1)).containsExactly(300L, 600L, 900L);
    assertThat(writes(OTHER, THREE, 1)).containsExactly(200L, 500L, 800L);
    assertThat(writes(THIRD, THREE, 1)).containsExactly(100L, 400L, 700L);
  }

  @Test
  void large_commits_do_not_shift_later_turns() {
    assertThat(writes(ME, THREE, 70)).containsExactly(350L, 630L, 910L);
  }

  @Test
  void a_retired_member_has_no_turn() {
    List<Member> members = new ArrayList<>(Samples.members(OTHER, THIRD));
    members.add(new Member(ME, Member.State.RETIRED, "", 1, 0));

    assertThat(writes(THIRD, members, 1)).containsExactly(150L, 450L, 750L);
  }

  @Test
  void many_commits_with_few_operations_are_written_too() {
    TableWriteSchedule schedule = new TableWriteSchedule(ME, 300);

    assertThat(schedule.isDue(0, 1, 4095, 0, THREE)).isFalse();
    assertThat(schedule.isDue(0, 1, 4096, 0, THREE)).isTrue();
  }

  @Test
  void large_records_are_written_early_and_hold_up_commits_early() {
    TableWriteSchedule schedule = new TableWriteSchedule(ME, 300);

    assertThat(schedule.isDue(0, 1, 1, 8 << 20, THREE)).isTrue();
    assertThat(schedule.isFarBehind(1, 32 << 20)).isFalse();
    assertThat(schedule.isFarBehind(1, 33 << 20)).isTrue();
  }

  private static List<Long> writes(MemberId member, List<Member> members, int rowsEach) {
    TableWriteSchedule schedule = new TableWriteSchedule(member, 300);
    List<Long> writes = new ArrayList<>();
    long written = 0;
    for (long executed = 0; executed < 1000; executed += rowsEach) {
      if (schedule.isDue(written, executed, 1, 0, members)) {
        writes.add(executed);
        written = executed;
      }
    }
    return writes;
  }
}
