package grapevine.serve.backup;

import grapevine.common.security.ClusterKey;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.connections.OutsideServices;
import grapevine.stripe.StripeCredentials;
import grapevine.stripe.StripeProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks Stripe for the payments that came after a backup, whose orders are lost. It moves no money.
 */
public final class LostPayments {
  /** Covers any difference between Stripe's clock and that of the lost machine. */
  private static final Duration MARGIN = Duration.ofHours(1);

  private LostPayments() {}

  /** Those that Stripe holds or has taken, the newest of each account first. */
  public static List<ProviderListPage.Line> of(RestoredShop shop)
      throws IOException, BackupFailure {
    ClusterKey key = shop.directory().key();
    Optional<String> standIn = shop.settings().option("--stripe-url");
    Optional<PaymentProvider> given =
        shop.settings()
            .option("--stripe-key-file")
            .map(
                file ->
                    new StripeProvider(
                        StripeCredentials.read(Path.of(file), standIn.orElse(null)),
                        key.clusterId()));
    OutsideServices services = new OutsideServices(key, Optional.empty(), given, standIn);
    Optional<PaymentProvider> provider = shop.read(services::payments);
    if (provider.isEmpty()) {
      return List.of();
    }
    List<ProviderListPage.Line> paid = new ArrayList<>();
    for (String account : shop.read(states -> states.newest(RestoredShop::stripeAccounts))) {
      paid.addAll(paidSince(shop.atMillis() - MARGIN.toMillis(), account, provider.get()));
    }
    return shop.read(
        states -> paid.stream().filter(line -> isLost(line.orderId(), states)).toList());
  }

  private static List<ProviderListPage.Line> paidSince(
      long sinceMillis, String account, PaymentProvider provider) throws BackupFailure {
    List<ProviderListPage.Line> paid = new ArrayList<>();
    String cursor = null;
    try {
      do {
        ProviderListPage page =
            provider.list(account, ProviderListPage.Kind.PAYMENTS, sinceMillis, cursor);
        page.lines().stream().filter(line -> line.pence() > 0).forEach(paid::add);
        cursor = page.next();
      } while (cursor != null);
    } catch (PaymentProvider.Failure e) {
      throw new BackupFailure(String.valueOf(e.getMessage()));
    }
    return paid;
  }

  private static boolean isLost(String orderId, CommittedStateSource states) {
    return DerivedIds.parseOrderId(orderId).isPresent()
        && states.newest(state -> OrderReader.once(state).find(orderId)).isEmpty();
  }
}
