package grapevine.stripe;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import grapevine.ordering.cluster.StripeMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StripeCredentialsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sk_test_abc",
        "\uFEFFsk_test_abc\r\n",
        "\n  sk_test_abc\u00a0\t\n\n",
        "# of December\n\"sk_test_abc\"\n"
      })
  void a_key_is_read_as_people_save_it(String content) throws IOException {
    assertThat(StripeCredentials.read(file(content), null).key()).isEqualTo("sk_test_abc");
  }

  @Test
  void a_key_is_read_as_powershell_saves_it() throws IOException {
    Path file = Files.writeString(folder.resolve("key"), "\uFEFFrk_live_abc\r\n", UTF_16LE);

    assertThat(StripeCredentials.read(file, null).key()).isEqualTo("rk_live_abc");
    assertThat(StripeCredentials.read(file, null)).hasToString("Stripe, with a live key");
  }

  @ParameterizedTest
  @CsvSource({
    "pk_test_hidden, a publishable key",
    "whsec_hidden, the signing secret of a webhook",
    "sk_live_...hidden, shortened or hidden",
    "STRIPE_KEY=sk_test_hidden, other text beside the secret",
    "'sk_test_hidden\nsk_test_hidden2', has 2 lines",
    "' ', is empty"
  })
  void a_wrong_file_is_refused_with_the_cause_and_without_its_content(String content, String cause)
      throws IOException {
    Path file = file(content);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> StripeCredentials.read(file, null))
        .withMessageContaining(cause)
        .withMessageNotContaining("_hidden");
  }

  @Test
  void a_key_in_place_of_its_file_is_not_printed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StripeCredentials.read(Path.of("sk_live_hidden"), null))
        .withMessageContaining("the name of a file")
        .withMessageNotContaining("hidden");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StripeCredentials.read(folder.resolve("absent"), null))
        .withMessageEndingWith("absent does not exist");
  }

  @ParameterizedTest
  @CsvSource({"sk_live_abc, http://127.0.0.1:1", "rk_live_abc, https://127.0.0.1:1"})
  void a_live_key_goes_to_no_other_address(String key, String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new StripeCredentials(key, url))
        .withMessageContaining("only to Stripe");
  }

  @ParameterizedTest
  @CsvSource({
    "sk_test_a, TEST",
    "rk_test_a, TEST",
    "sk_live_standin_a, LIVE",
    "rk_live_standin_a, LIVE"
  })
  void secret_and_restricted_keys_say_their_mode(String key, StripeMode mode) {
    StripeCredentials credentials = new StripeCredentials(key, "http://127.0.0.1:1");

    assertThat(new StripeProvider(credentials, "c1").mode()).isEqualTo(mode);
  }

  @Test
  void the_address_of_a_stand_in_is_a_url() {
    assertThat(new StripeCredentials("sk_test_abc", " http://127.0.0.1:1/v1/ ").url())
        .isEqualTo("http://127.0.0.1:1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new StripeCredentials("sk_test_abc", "127.0.0.1:1"))
        .withMessageContaining("takes a URL");
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("key"), content);
  }
}
