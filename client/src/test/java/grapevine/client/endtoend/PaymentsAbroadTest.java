package grapevine.client.endtoend;

import static grapevine.frontend.fake.Shop.done;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Region;
import grapevine.frontend.fake.OnlinePayments;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.standin.Payment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An order outside Britain, from its payment at the stand-in to the script that adds up the ledger.
 */
class PaymentsAbroadTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(OnlinePayments.ACCESS);

  @TempDir Path folder;
  @AutoClose private StripeShop stripe;

  @ParameterizedTest
  @CsvSource({
    "JP, 150-0001, jpy, false, 1250, 917",
    "NL, 1012 AB, eur, false, 1250, 9.17",
    "IE, D02 X285, eur, true, 1363, 10.30"
  })
  void an_order_is_paid_refunded_and_booked_in_the_region_s_currency(
      String country, String postcode, String currency, boolean addsTax, long charged, String kept)
      throws Exception {
    frontEnd.cluster().beginIn(Region.of(country, null));
    frontEnd.cluster().reportAllChanges();
    stripe = new StripeShop(frontEnd);
    done(stripe.operator().put("/v1/settings", "{'business':'ONE_RESTAURANT'}"));
    Shop shop = new Shop(frontEnd, postcode);
    shop.setClock("2027-01-11T05:00:00Z");
    shop.put("/payments", "{'methods':['CASH','ONLINE']}");
    String soup = shop.addDish("Hot", "Soup", 1250);
    shop.put(
        "/vat",
        "{'number':'1234567890123','address':'Here','rates':[{'of':'HEADING','which':'Hot','percent':9}]}");
    shop.put("/vat", "{'added':" + addsTax + "}");

    String id =
        done(shop.order(
                "ann", shop.basket(soup).put("postcode", postcode).put("paymentMethod", "ONLINE")))
            .path("id")
            .asText();
    stripe.run();
    stripe.stripe().ledger().pay(id);
    stripe.deliverAll();
    stripe.cook(id);
    shop.work(id, "collect");
    done(stripe.owner().post("/v1/orders/" + id + "/refunds", "{'pence':333,'reason':'Cold'}"));
    stripe.run();
    stripe.deliverAll();

    Payment payment = stripe.payment(id);
    assertThat(payment.terms().currency()).isEqualTo(currency);
    assertThat(payment.capturedPence()).isEqualTo(charged);
    assertThat(payment.refundedPence()).isEqualTo(333);
    Path ledger = folder.resolve("ledger.csv");
    Files.writeString(
        ledger,
        stripe.owner().download("/v1/restaurants/" + shop.id() + "/ledger/export?from=2027-01-11"));
    Process script =
        new ProcessBuilder("sh", "../scripts/add-up-ledger.sh", ledger.toString())
            .redirectErrorStream(true)
            .start();
    String sums = new String(script.getInputStream().readAllBytes(), UTF_8);
    assertThat(script.waitFor()).as(sums).isZero();
    assertThat(sums).containsPattern("Paid ONLINE +" + kept + "\n");
  }
}
