package grapevine.replica.link;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.codec.WireLimits;
import grapevine.common.link.LinkMessage;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChangeFeedTest {
  private final List<LinkMessage> sent = new ArrayList<>();
  private final Deque<Runnable> pauses = new ArrayDeque<>();
  private final List<LinkMessage> sentLocally = new ArrayList<>();
  private final ChangeFeed feed =
      new ChangeFeed(
          new ChangeFeed.Watchers(() -> true, sentLocally::add),
          new ChangeFeed.Watchers(() -> true, sent::add),
          pauses::add);

  @Test
  void the_front_end_in_this_process_waits_for_no_pause() {
    feed.changed(List.of(1L), at(1));
    feed.changed(List.of(2L), at(2));

    assertThat(sentLocally)
        .containsExactly(
            new LinkMessage.Changes(List.of(1L), at(1)),
            new LinkMessage.Changes(List.of(2L), at(2)));
  }

  @Test
  void the_first_change_goes_at_once_and_those_within_its_pause_go_together() {
    feed.changed(List.of(1L), at(1));
    feed.changed(List.of(2L, 3L), at(2));
    feed.changed(List.of(3L, 4L), at(3));
    assertThat(sent).containsExactly(new LinkMessage.Changes(List.of(1L), at(1)));

    pauses.remove().run();
    pauses.remove().run();
    assertThat(pauses).isEmpty();
    feed.changed(List.of(5L), at(4));

    assertThat(sent.subList(1, sent.size()))
        .containsExactly(
            new LinkMessage.Changes(List.of(2L, 3L, 4L), at(3)),
            new LinkMessage.Changes(List.of(5L), at(4)));
  }

  @Test
  void no_message_has_more_keys_than_a_link_carries_and_none_is_dropped() {
    List<Long> keys = LongStream.range(0, 9_000).boxed().toList();
    for (int from = 0; from < keys.size(); from += 3_000) {
      feed.changed(keys.subList(from, from + 3_000), at(from));
    }
    pauses.remove().run();

    List<List<Long>> told = sent.stream().map(it -> ((LinkMessage.Changes) it).keys()).toList();
    assertThat(told).allMatch(some -> some.size() <= WireLimits.CHANGES_MAX);
    assertThat(told.stream().flatMap(List::stream)).isEqualTo(keys);
  }

  private static VectorTimestamp at(long forced) {
    return VectorTimestamp.ZERO.withForced(forced);
  }
}
