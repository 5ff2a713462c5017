package grapevine.serve.problems;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.security.ClusterKey;
import grapevine.common.time.VirtualTime;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.cluster.Settings.Business;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.connections.OutsideServices;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Stripe accepts the key of an account that cannot take payments, and refuses its pages. */
@NullMarked
class ServiceChecksTest {
  private static final String REFUSAL = "Your account cannot currently make live charges.";

  private static final CommittedStateSource UNREAD =
      new CommittedStateSource() {
        @Override
        public <T> T newest(Reading<T> reading) {
          throw new AssertionError("a provider from the command line needs no stored key");
        }

        @Override
        public void close() {}
      };

  private final VirtualTime time = new VirtualTime();
  private final InMemoryPaymentProvider stripe = new InMemoryPaymentProvider(time::millis);
  private final OutsideServices services =
      new OutsideServices(
          ClusterKey.of("a key for tests, long enough"),
          Optional.empty(),
          Optional.of(refusingPages()),
          Optional.empty());
  private final ServiceChecks checks = new ServiceChecks(services, UNREAD, time, "Till");
  private Business business = Business.ONE_RESTAURANT;
  private boolean refusesPages = true;
  private int pagesAsked;

  @Test
  void a_test_key_is_a_warning_until_the_live_key_replaces_it() {
    stripe.switchTo(StripeMode.TEST);
    assertThat(problemsAfter(Duration.ZERO)).map(Problem::code).containsExactly("STRIPE_TEST_MODE");

    stripe.switchTo(StripeMode.LIVE);
    assertThat(problemsAfter(Duration.ZERO)).isEmpty();
  }

  @Test
  void a_refused_payment_page_is_a_problem_in_stripe_s_words_until_a_page_opens() {
    assertThat(problemsAfter(Duration.ZERO)).isEmpty();

    services.paymentFailed();
    assertThat(problemsAfter(Duration.ZERO))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.code()).isEqualTo("STRIPE_FAILING");
              assertThat(problem.isSerious()).isTrue();
              assertThat(problem.message()).contains("Till cannot take online payments.", REFUSAL);
            });
    assertThat(problemsAfter(Duration.ofHours(2))).as("without a further order").hasSize(1);

    refusesPages = false;
    assertThat(problemsAfter(Duration.ofMinutes(15))).isEmpty();
    assertThat(stripe.ledger())
        .extracting(page -> page.statement().stage())
        .containsExactly(ProviderStatus.Stage.RELEASED);
  }

  @Test
  void one_failed_payment_is_no_problem_if_a_test_page_opens() {
    refusesPages = false;
    services.paymentFailed();

    assertThat(problemsAfter(Duration.ZERO)).isEmpty();
    assertThat(problemsAfter(Duration.ofHours(2))).isEmpty();
    assertThat(pagesAsked).as("the hourly check opens no page").isOne();
  }

  @Test
  void a_marketplace_asks_for_no_page_because_its_restaurants_have_their_own_accounts() {
    business = Business.MARKETPLACE;
    services.paymentFailed();

    assertThat(problemsAfter(Duration.ZERO)).isEmpty();
    assertThat(pagesAsked).isZero();
  }

  private List<Problem> problemsAfter(Duration pause) {
    time.advance(pause);
    checks.lookAtStripe(
        new Settings(
            business,
            ServiceFee.NONE,
            false,
            false,
            false,
            false,
            true,
            null,
            null,
            null,
            null,
            null,
            null),
        1);
    return checks.problems();
  }

  private PaymentProvider refusingPages() {
    return (PaymentProvider)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {PaymentProvider.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("open")) {
                pagesAsked++;
                if (refusesPages) {
                  throw new PaymentProvider.Failure(REFUSAL, true);
                }
              }
              return method.invoke(stripe, arguments);
            });
  }
}
