package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.takings.HandInCash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderHistoryGeneratorTest {
  private final SyntheticCountry country =
      new SyntheticCountry(new DataSetSizes(1, 1, 3, 2, 2, null, null));

  @Test
  void all_couriers_are_approved_because_the_cluster_has_no_demo() throws IOException {
    assertThat(written(country))
        .filteredOn(ApproveCourier.class::isInstance)
        .hasSize(3)
        .containsExactlyElementsOf(
            country.couriers.stream()
                .map(courier -> new ApproveCourier(courier.account().id(), true))
                .toList());
  }

  @Test
  void a_marketplaces_month_has_exactly_the_orders_of_the_history_and_all_kinds_of_money()
      throws IOException {
    List<Operation> all =
        written(new SyntheticCountry(new DataSetSizes(1, 2, 3, 500, 0, null, true)));
    List<PlaceOrder> ofMonth =
        all.stream()
            .filter(PlaceOrder.class::isInstance)
            .map(PlaceOrder.class::cast)
            .filter(
                it ->
                    YearMonth.from(
                            BusinessDay.at(it.placedAtMillis(), Region.byDefault().zone()).date())
                        .equals(MarketplaceMonth.MEASURED))
            .toList();

    assertThat(ofMonth)
        .hasSize(500)
        .anyMatch(it -> it.discountPence() > 0)
        .anyMatch(it -> it.tipPence() > 0)
        .allMatch(it -> it.courierFee() != null);
    assertThat(all)
        .filteredOn(ClaimDelivery.class::isInstance)
        .isNotEmpty()
        .allMatch(it -> ((ClaimDelivery) it).promise() != null);
    assertThat(all)
        .filteredOn(it -> it instanceof OrderCommand command && command.pickedUpBy() != null)
        .hasSizeGreaterThan(500);
    assertThat(all)
        .hasAtLeastOneElementOfType(SetMarketplaceTerms.class)
        .hasAtLeastOneElementOfType(RefundOrder.class)
        .hasAtLeastOneElementOfType(HandInCash.class);
  }

  private static List<Operation> written(SyntheticCountry country) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new OrderHistoryGenerator(country, bytes).write(1_800_000_000_000L);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    List<Operation> operations = new ArrayList<>();
    while (in.readByte() != 'E') {
      in.skipNBytes(2L * Long.BYTES); // the call id
      operations.add(Json.read(in.readNBytes(in.readInt()), Operation.class));
    }
    return operations;
  }
}
