package grapevine.frontend.api.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.password4j.Argon2Function;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.http.RequestRefused;
import grapevine.frontend.password.Argon2id;
import grapevine.ordering.accounts.PasswordHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
  private final PasswordHasher passwords = new PasswordHasher(Argon2id::fastest, new VirtualTime());

  @Test
  void a_hash_contains_its_parameters_and_a_new_salt() {
    PasswordHash hash = passwords.hash("correct horse").join();
    assertThat(hash.text()).startsWith("$argon2id$v=19$m=19456,t=2,p=1$");
    assertThat(hash.text().length()).isLessThanOrEqualTo(PasswordHash.CHARS_MAX);
    assertThat(passwords.hash("correct horse").join()).isNotEqualTo(hash);
    assertThat(passwords.isRight("correct horse", Optional.of(hash)).join()).isTrue();
    assertThat(passwords.isRight("correct house", Optional.of(hash)).join()).isFalse();
    assertThat(passwords.isRight("", Optional.of(hash)).join()).isFalse();
  }

  @Test
  void different_encodings_of_a_letter_match() {
    PasswordHash hash = passwords.hash("caf\u00e9 caf\u00e9").join();
    assertThat(passwords.isRight("cafe\u0301 cafe\u0301", Optional.of(hash)).join()).isTrue();
  }

  @Test
  void without_an_account_no_password_matches() {
    assertThat(passwords.isRight("correct horse", Optional.empty()).join()).isFalse();
  }

  /** The hash was written by release 0.1, with the password "café café". */
  @Test
  void stored_hashes_of_earlier_releases_match_in_native_code_and_in_java() {
    PasswordHash stored =
        new PasswordHash(
            "$argon2id$v=19$m=19456,t=2,p=1$MDEyMzQ1Njc4OWFiY2RlZg"
                + "$paTHvDP9RPRk9UH1X7+Qi0uDxQngTMAbvvOZDbjuSAQ");
    for (PasswordHasher each :
        List.of(passwords, new PasswordHasher(() -> Argon2id.IN_JAVA, new VirtualTime()))) {
      assertThat(each.isRight("caf\u00e9 caf\u00e9", Optional.of(stored)).join()).isTrue();
      assertThat(each.isRight("cafe cafe", Optional.of(stored)).join()).isFalse();
    }
  }

  /** During an upgrade, front ends of both releases check the same accounts. */
  @Test
  void new_hashes_match_in_earlier_releases() {
    String stored = passwords.hash("correct horse").join().text();
    Argon2Function earlier = Argon2Function.getInstanceFromHash(stored);
    assertThat(earlier.check("correct horse", stored)).isTrue();
    assertThat(earlier.check("correct house", stored)).isFalse();
  }

  @Test
  void sixty_people_who_log_in_at_once_all_get_in() {
    CountDownLatch allAreWaiting = new CountDownLatch(1);
    PasswordHasher slow = new PasswordHasher(() -> afterwards(allAreWaiting), new VirtualTime());
    Optional<PasswordHash> hash = Optional.of(hashOfZeros());
    List<CompletableFuture<Boolean>> logins = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      logins.add(slow.isRight("correct horse", hash));
    }
    allAreWaiting.countDown();
    assertThat(logins).allSatisfy(login -> assertThat(login.join()).isTrue());
  }

  @Test
  void logins_beyond_the_queue_are_refused_at_once() {
    CountDownLatch allAreWaiting = new CountDownLatch(1);
    PasswordHasher slow = new PasswordHasher(() -> afterwards(allAreWaiting), new VirtualTime());
    List<CompletableFuture<Boolean>> begun = new ArrayList<>();
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 10 * PasswordHasher.WAITING_MAX; i++) {
                begun.add(slow.isRight("correct horse", Optional.empty()));
              }
            })
        .isInstanceOf(RequestRefused.class)
        .hasMessageContaining("OVERLOADED");
    allAreWaiting.countDown();
    assertThat(begun)
        .hasSizeGreaterThan(PasswordHasher.WAITING_MAX)
        .allSatisfy(each -> assertThat(each.join()).isFalse());
  }

  @Test
  void a_password_has_8_to_200_characters() {
    assertThat(PasswordHasher.require("\uD83D\uDE00\uD83C\uDF47".repeat(100))).isNotEmpty();
    for (String refused : new String[] {null, "", "1234567", "x".repeat(201)}) {
      assertThatThrownBy(() -> PasswordHasher.require(refused))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("8 to 200");
    }
  }

  /** Every password has a hash of zeros, once the gate is open. */
  private static Argon2id afterwards(CountDownLatch gate) {
    return (password, salt, cost) -> {
      try {
        gate.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      return new byte[cost.hashBytes()];
    };
  }

  private static PasswordHash hashOfZeros() {
    return new PasswordHash("$argon2id$v=19$m=8,t=1,p=1$" + "A".repeat(22) + "$" + "A".repeat(43));
  }
}
