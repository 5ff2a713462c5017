package grapevine.common.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.Json;
import grapevine.common.link.LinkSamples;
import grapevine.protocol.Token;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReplacedKeyTest {
  private static final Instant NOW = Instant.parse("2027-01-05T10:00:00Z");
  private static final String FIRST = "encrypted-" + "ab".repeat(32) + "\n";
  private static final String SECOND = ClusterKey.nextText(FIRST, NOW);

  private final ClusterKey old = ClusterKey.of(FIRST);
  private final ClusterKey key = ClusterKey.of(SECOND);

  @Test
  void a_replaced_key_knows_its_earlier_revisions() {
    ClusterKey third = ClusterKey.of(ClusterKey.nextText(SECOND, NOW));

    assertThat(old.revision()).isEqualTo(1);
    assertThat(old.previous()).isEmpty();
    assertThat(third.revision()).isEqualTo(3);
    assertThat(third.revisedAt()).contains(NOW);
    assertThat(third.previous().orElseThrow().backupSecret()).isEqualTo(key.backupSecret());
    assertThat(key.previous().orElseThrow().backupSecret()).isEqualTo(old.backupSecret());
  }

  @Test
  void whatever_gives_power_changes() {
    assertThat(key.isLinkCredential(old.linkCredential())).isFalse();
    assertThat(key.isMetricsAuthorization("Bearer " + old.metricsCredential())).isFalse();
    assertThat(key.backupSecret()).isNotEqualTo(old.backupSecret());
    for (KeyPurpose purpose : KeyPurpose.values()) {
      if (purpose != KeyPurpose.GUEST_OF_KEY) {
        assertThat(key.keyFor(purpose).mac("x")).isNotEqualTo(old.keyFor(purpose).mac("x"));
      }
    }
  }

  @Test
  void whatever_identifies_something_stays() {
    assertThat(key.clusterId()).isEqualTo(old.clusterId());
    assertThat(new GuestIdSigner(key).guestOf("k")).isEqualTo(new GuestIdSigner(old).guestOf("k"));
    assertThat(key.pushSecret()).isEqualTo(old.pushSecret());
    assertThat(key.webhookKey().mac("x")).isEqualTo(old.webhookKey().mac("x"));
    assertThat(key.mailKey().mac("x")).isEqualTo(old.mailKey().mac("x"));
  }

  @Test
  void the_new_key_opens_old_secrets_but_the_old_key_opens_no_new_ones() {
    ClusterKey third = ClusterKey.of(ClusterKey.nextText(SECOND, NOW));

    assertThat(third.secretBox().open("mail", old.secretBox().seal("mail", "a"))).contains("a");
    assertThat(old.secretBox().open("mail", key.secretBox().seal("mail", "b"))).isEmpty();
  }

  @Test
  void a_secret_is_exposed_until_it_is_entered_again() {
    assertThat(key.secretBox().isExposed("mail", old.secretBox().seal("mail", "a"))).isTrue();
    assertThat(key.secretBox().isExposed("mail", key.secretBox().seal("mail", "a"))).isFalse();
  }

  @Test
  void a_guest_of_the_old_key_is_known_for_a_week() {
    String guest = new GuestIdSigner(old).sign("g-1");
    long end = NOW.plus(ClusterKey.GRACE).toEpochMilli();

    assertThat(new GuestIdSigner(key).verifyWithGrace(guest, end - 1)).contains("g-1");
    assertThat(new GuestIdSigner(key).verifyWithGrace(guest, end)).isEmpty();
  }

  @Test
  void a_token_of_the_old_key_is_no_error_but_makes_nothing_wait() {
    Token seen = new Token(LinkSamples.TIMESTAMP, List.of(), 5);
    String token = new TokenSigner(old).sign(seen, 0);

    assertThat(new TokenSigner(key).verify(token, 1))
        .isEqualTo(new TokenSigner.Verdict.Valid(Token.EMPTY));
  }

  @Test
  void a_process_that_is_invited_later_derives_the_same_keys() {
    String sent = Json.text(key.shareFor("front end fe9", Set.of(), "", ""));
    ClusterKey invited = ClusterKey.of(ProcessCredentials.parse(sent));

    assertThat(invited.pushSecret()).isEqualTo(key.pushSecret());
    assertThat(invited.mailLinkKey().mac("x")).isEqualTo(key.mailLinkKey().mac("x"));
    assertThat(invited.secretBox().open("mail", old.secretBox().seal("mail", "a"))).contains("a");
    assertThat(invited.isLinkCredential(old.linkCredential())).isFalse();
  }

  @Test
  void the_key_of_a_process_has_no_new_field_until_the_key_is_replaced() {
    assertThat(Json.text(old.shareFor("front end fe9", Set.of(), "", "")))
        .doesNotContain("earlier");
  }

  @Test
  void a_file_that_lacks_a_revision_is_refused() {
    assertThatThrownBy(() -> ClusterKey.of(SECOND.replace("revision 2", "revision 3")))
        .hasMessageContaining("revision 2 is missing");
  }

  @Test
  void the_last_revision_fits_into_a_key_file() {
    String text = FIRST;
    for (int revision = 1; revision < ClusterKey.REVISION_MAX; revision++) {
      text = ClusterKey.nextText(text, NOW);
    }
    String last = text;

    assertThat(last.length()).isLessThan(ClusterKey.FILE_BYTES_MAX);
    assertThatThrownBy(() -> ClusterKey.nextText(last, NOW)).hasMessageContaining("100 revisions");
  }
}
