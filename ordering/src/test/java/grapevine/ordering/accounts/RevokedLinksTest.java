package grapevine.ordering.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.security.ClusterKey;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.MapForcedState;
import grapevine.ordering.connections.BeginKeyChange;
import grapevine.ordering.connections.FinishKeyChange;
import grapevine.ordering.mail.MailTokensAndHashes;
import java.time.Instant;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What becomes of links when the cluster key is replaced. */
@NullMarked
class RevokedLinksTest {
  private static final String FIRST = "ab".repeat(32);

  private final ForcedState state = new MapForcedState(new TreeMap<>());
  private final MailTokensAndHashes old = new MailTokensAndHashes(ClusterKey.of(FIRST));
  private final MailTokensAndHashes keys =
      new MailTokensAndHashes(ClusterKey.of(ClusterKey.nextText(FIRST, Instant.EPOCH)));

  @Test
  void a_new_key_ends_all_earlier_links_but_an_unfinished_change_ends_none() {
    invite("before");
    new BeginKeyChange(1).decide(state);
    new BeginKeyChange(2).decide(state);
    assertThat(new FinishKeyChange(1, "late").decide(state)).isEqualTo(ForcedResult.SUPERSEDED);
    assertThat(isUsable("before")).isTrue();

    new FinishKeyChange(2, "second").decide(state);
    invite("after");

    assertThat(isUsable("before")).isFalse();
    assertThat(isUsable("after")).isTrue();
  }

  @Test
  void the_old_key_computes_no_link_that_takes_over_an_account() {
    assertThat(keys.resetSecret("task")).isNotEqualTo(old.resetSecret("task"));
    assertThat(keys.confirmSecret("p", "a@b.test"))
        .isNotEqualTo(old.confirmSecret("p", "a@b.test"));
  }

  @Test
  void addresses_keep_their_hashes_and_old_mails_can_still_unsubscribe() {
    assertThat(keys.hashes("a@b.test")).isEqualTo(old.hashes("a@b.test"));
    assertThat(keys.stopSecret("m")).isEqualTo(old.stopSecret("m"));
  }

  @Test
  void an_old_link_to_an_order_works_for_a_week() {
    long week = ClusterKey.GRACE.toMillis();

    assertThat(keys.isOrderSecret(old.orderSecret("o"), week - 1)).isTrue();
    assertThat(keys.isOrderSecret(old.orderSecret("o"), week)).isFalse();
    assertThat(keys.isOrderSecret(keys.orderSecret("o"), week)).isTrue();
  }

  private void invite(String id) {
    new IssueLink(
            id, new OneTimeLink(OneTimeLink.Purpose.OPERATOR, null, null, null, null, null, 9))
        .decide(state);
  }

  private boolean isUsable(String id) {
    return OneTimeLink.<RuntimeException>usable(id, 1, state::find).isPresent();
  }
}
