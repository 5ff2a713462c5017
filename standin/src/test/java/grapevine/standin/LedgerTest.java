package grapevine.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
  @TempDir Path folder;

  @Test
  void payments_outlive_a_restart_even_if_the_last_line_is_torn() throws IOException {
    Ledger before = ledger(10);
    before.open("acct_roma", terms("taken"));
    before.pay("taken");
    before.capture("taken", 400L);
    before.refund("taken", 100L, Map.of("a", "b"));
    before.dispute("taken");
    before.open("", terms("held"));
    before.pay("held");
    before.close();
    Files.writeString(file(), "{\"token\":", StandardOpenOption.APPEND);

    Ledger after = ledger(10);
    assertThat(after.payments()).isEqualTo(before.payments());
    assertThat(after.list("acct_roma", PaymentStore.Kind.REFUNDS, null, null, 0, 10)).hasSize(1);
    after.skip(Duration.ofDays(7));
    assertThat(after.payment("held").state()).isEqualTo(Payment.State.LAPSED);
    after.close();
  }

  @Test
  void a_full_ledger_forgets_the_oldest_payment_and_its_file_stays_short() throws IOException {
    Ledger ledger = ledger(2);
    for (int order = 1; order <= 1_000; order++) {
      ledger.open("", terms("o" + order));
      ledger.pay("o" + order);
    }
    ledger.close();

    assertThat(ledger.payments()).extracting(Payment::orderId).isEqualTo(List.of("o999", "o1000"));
    assertThat(ledger.forgotten()).isEqualTo(998);
    assertThat(ledger.list("", PaymentStore.Kind.INTENTS, null, null, 0, 10)).hasSize(2);
    assertThatThrownBy(() -> ledger.payment("o998")).isInstanceOf(StripeApiException.class);
    assertThat(Files.readAllLines(file())).hasSizeLessThan(1_100);
  }

  @Test
  void a_payment_of_test_mode_has_no_field_that_the_previous_release_would_refuse()
      throws IOException {
    Ledger ledger = ledger(10);
    ledger.open("", terms("o1"));
    ledger.close();

    assertThat(file()).content().contains("\"methods\"").doesNotContain("\"live\"");
  }

  private Ledger ledger(int paymentsMax) throws IOException {
    return new Ledger(
        () -> 0, new WebhookEventSender("whsec_a", false, () -> 0), file(), paymentsMax);
  }

  private Path file() {
    return folder.resolve("ledger.jsonl");
  }

  private static Payment.Terms terms(String order) {
    Map<String, String> ids = Map.of("grapevine_order", order);
    return new Payment.Terms(
        500, "Café", null, true, "http://a", null, 1_000, ids, ids, "gbp", null, null, null);
  }
}
