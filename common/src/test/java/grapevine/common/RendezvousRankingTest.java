package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.MemberId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RendezvousRankingTest {
  private static final RendezvousRanking TURNS = new RendezvousRanking("test", 100);
  private static final List<MemberId> MEMBERS =
      List.of(new MemberId("rm1", 1), new MemberId("rm2", 2), new MemberId("rm3", 3));

  @Test
  void the_ranking_does_not_depend_on_how_the_members_are_listed() {
    List<MemberId> reversed = new ArrayList<>(MEMBERS);
    Collections.reverse(reversed);
    for (int i = 0; i < 50; i++) {
      assertThat(ranked(i, reversed)).isEqualTo(ranked(i, MEMBERS)).hasSize(3);
    }
  }

  @Test
  void work_is_spread_over_the_members() {
    Map<String, Integer> count = new TreeMap<>();
    for (int i = 0; i < 300; i++) {
      count.merge(ranked(i, MEMBERS).get(0).name(), 1, Integer::sum);
    }
    assertThat(count)
        .hasSize(3)
        .allSatisfy((name, things) -> assertThat(things).isBetween(60, 140));
  }

  @Test
  void when_a_member_goes_only_its_work_moves_and_to_the_next_by_rank() {
    for (int i = 0; i < 50; i++) {
      List<MemberId> before = ranked(i, MEMBERS);
      List<MemberId> left = new ArrayList<>(MEMBERS);
      left.remove(before.get(0));
      assertThat(ranked(i, left)).isEqualTo(before.subList(1, 3));
    }
  }

  @Test
  void a_turn_comes_when_each_member_before_has_had_its_grace() {
    List<MemberId> members =
        List.of(new MemberId("a", 1), new MemberId("b", 1), new MemberId("c", 1));
    List<MemberId> ranked = TURNS.ranked("key", members);

    assertThat(ranked.stream().filter(me -> TURNS.isFirst(me, "key", members)))
        .containsExactly(ranked.get(0));
    assertThat(ranked.stream().filter(me -> TURNS.hasCome(me, "key", members, 199)))
        .isEqualTo(ranked.subList(0, 2));
    assertThat(ranked).allMatch(me -> TURNS.hasCome(me, "key", members, 200));
    assertThat(TURNS.hasCome(new MemberId("d", 1), "key", members, 1_000)).isFalse();
  }

  private static List<MemberId> ranked(int key, List<MemberId> members) {
    return TURNS.ranked("key-" + key, members);
  }
}
