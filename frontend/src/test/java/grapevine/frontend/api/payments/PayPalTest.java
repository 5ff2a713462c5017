package grapevine.frontend.api.payments;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.region.Region;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.PlaceOrder;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class PayPalTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @ParameterizedTest
  @CsvSource({
    "NL, 1012 AB, ONE_RESTAURANT, true",
    "GB, DH1 3LE, ONE_RESTAURANT, true",
    "NL, 1012 AB, MARKETPLACE, false",
    "JP, 150-0001, ONE_RESTAURANT, false"
  })
  void only_a_single_shop_in_europe_offers_it(
      String country, String postcode, String business, boolean isOffered) {
    frontEnd.cluster().beginIn(Region.of(country, null));
    Person boss = Person.account(frontEnd, "boss", Role.OPERATOR);
    done(boss.put("/v1/settings", "{'business':'%s','onlinePayments':true}".formatted(business)));
    Shop shop = new Shop(frontEnd, postcode);
    shop.put("/payments", "{'methods':['CASH','ONLINE']}");
    if (business.equals("MARKETPLACE")) {
      done(boss.put("/v1/restaurants/" + shop.id() + "/stripe-account", "{'account':'acct_nl'}"));
    }
    ObjectNode basket = shop.basket(shop.addDish("Pies", "Leek pie", 650));

    done(shop.order("ann", basket.put("postcode", postcode).put("paymentMethod", "ONLINE")));

    assertThat(frontEnd.cluster().rows().stream().flatMap(row -> row.as(PlaceOrder.class).stream()))
        .singleElement()
        .satisfies(
            order -> {
              assertThat(order.billing().payPal() != null).isEqualTo(isOffered);
              assertThat(order.billing().localMethods() != null).isEqualTo(!country.equals("JP"));
            });
  }
}
