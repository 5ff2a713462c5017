package grapevine.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.IssueLink;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.RedeemLink;
import grapevine.ordering.accounts.RevokeResetLinks;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.WithdrawInvitation;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AssignDriver;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.places.Ring;
import grapevine.ordering.restaurants.AssignRates;
import grapevine.ordering.restaurants.AutoPause;
import grapevine.ordering.restaurants.DeliveryZone;
import grapevine.ordering.restaurants.DeliveryZones;
import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.ordering.restaurants.LegalTexts;
import grapevine.ordering.restaurants.OutagePolicy;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.SetFavourite;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.restaurants.TaxedItem;
import grapevine.ordering.restaurants.Vat;
import grapevine.ordering.shops.SetDishPhoto;
import grapevine.ordering.shops.SetShopBranding;
import grapevine.ordering.shops.SetShopSlug;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Exact JSON of the operations about rights, which are stored for ever and need level 6 (R26). */
class RightsJsonTest {
  private static final PasswordHash HASH = new PasswordHash("h");
  private static final String ORDER = DerivedIds.orderId(new Hash128(1, 2));

  @Test
  void decisions_about_accounts_are_written_in_a_fixed_form() {
    assertStoredAs(
        new SetStaffRole("r", "a", StaffRole.COOK),
        "{'op':'set-job','restaurantId':'r','accountId':'a','job':'COOK'}");
    assertStoredAs(
        new ApproveCourier("a", false),
        "{'op':'approve-courier','accountId':'a','approved':false}");
    assertStoredAs(
        new ChangePassword("a", HASH, 1, "s"),
        "{'op':'change-password','accountId':'a','passwordHash':'h','turn':1,'keptSession':'s'}");
  }

  @Test
  void links_are_written_in_a_fixed_form() {
    assertStoredAs(
        new IssueLink(
            "l",
            new OneTimeLink(OneTimeLink.Purpose.STAFF, "r", StaffRole.DRIVER, null, null, "a", 7)),
        "{'op':'issue-link','linkId':'l','link':{'purpose':'STAFF','restaurantId':'r','job':'DRIVER',"
            + "'issuer':'a','expiresAtMillis':7}}");
    assertStoredAs(
        new RedeemLink("l", 5, null, "a", null),
        "{'op':'use-link','linkId':'l','atMillis':5,'accountId':'a'}");
    RevokeResetLinks end = new RevokeResetLinks("a");
    assertThat(Json.text(end)).isEqualTo("{\"op\":\"end-reset-links\",\"accountId\":\"a\"}");
    WithdrawInvitation withdraw = new WithdrawInvitation("l");
    assertThat(Json.text(withdraw)).isEqualTo("{\"op\":\"withdraw-invitation\",\"linkId\":\"l\"}");
  }

  @Test
  void settings_are_written_without_those_that_stay() {
    assertStoredAs(
        new ChangeSettings(null, new ServiceFee(2, 0, 99), true, null),
        "{'op':'change-settings','serviceFee':{'percent':2,'minPence':0,'maxPence':99},'openToCouriers':true}");
  }

  @Test
  void ways_of_payment_and_corrections_are_written_in_a_fixed_form() {
    assertStoredAs(
        new RestaurantEdit.SetPaymentMethods(
            "r", List.of(PaymentMethod.ONLINE, PaymentMethod.CASH), 5, null),
        "{'op':'set-payment-methods','restaurantId':'r','methods':['CASH','ONLINE'],'atMillis':5}");
    assertStoredAs(
        new RestaurantEdit.SetStripeAccount("r", "acct_1", 5),
        "{'op':'set-stripe-account','restaurantId':'r','account':'acct_1','atMillis':5}");
    assertStoredAs(
        new ChangeSettings(null, null, null, null, true, null, null, null),
        "{'op':'change-settings','onlinePayments':true}");
    assertStoredAs(
        new RemoveOrderItems("o", List.of(), null, 5, true),
        "{'op':'shorten-order','orderId':'o','lines':[],'atMillis':5,'byOperator':true}");
    assertStoredAs(
        new OrderCommand(
            "o",
            "c",
            ActorRole.RESTAURANT,
            OrderCommandKind.COLLECT,
            null,
            5,
            null,
            null,
            null,
            true),
        "{'op':'order-command','orderId':'o','customerId':'c','by':'RESTAURANT','kind':'COLLECT',"
            + "'reason':null,'atMillis':5,'paidOnline':true}");
  }

  @Test
  void shops_are_written_in_a_fixed_form() {
    String hash = "0f".repeat(32);
    assertStoredAs(
        new SetShopBranding("r", "#1a2b3c", null, hash, 5),
        "{'op':'set-look','restaurantId':'r','colour':'#1a2b3c','cover':'"
            + hash
            + "','atMillis':5}");
    assertStoredAs(
        new SetDishPhoto("r", "d", hash, 5),
        "{'op':'set-dish-photo','restaurantId':'r','itemId':'d','photo':'"
            + hash
            + "','atMillis':5}");
    assertStoredAs(
        new SetShopSlug("r", List.of("a", "b"), true),
        "{'op':'set-shop-address','restaurantId':'r','wishes':['a','b'],'onlyFirst':true}");
  }

  @Test
  void zones_and_legal_texts_are_written_in_a_fixed_form() {
    GeoPoint centre = new GeoPoint(2, 1);
    Ring ring = Ring.of(List.of(centre, new GeoPoint(2, 1.5), new GeoPoint(2.5, 1)), centre);
    List<DeliveryZone> zones =
        List.of(
            new DeliveryZone("A", 1, 2, null, List.of(List.of(ring))),
            new DeliveryZone("B", 3, 4, new DeliveryZone.Circle(centre, 9), List.of()));
    assertStoredAs(
        new RestaurantEdit.SetDeliveryZones("r", new DeliveryZones(centre, zones), 5),
        "{'op':'set-delivery-zones','restaurantId':'r','map':{'centre':{'latitude':2.0,'longitude':1.0},'zones':["
            + "{'name':'A','feePence':1,'minimumOrderPence':2,'polygons':[[[1000000,2000000,1500000,2000000,1000000,2500000]]]},"
            + "{'name':'B','feePence':3,'minimumOrderPence':4,'circle':{'centre':{'latitude':2.0,'longitude':1.0},'radiusMetres':9}}]},'atMillis':5}");
    assertStoredAs(
        new RestaurantEdit.SetLegalTexts("r", new LegalTexts("N", ""), 5),
        "{'op':'set-legal-texts','restaurantId':'r','texts':{'notice':'N','terms':''},'atMillis':5}");
  }

  @Test
  void the_outage_policy_and_the_automatic_pause_are_written_in_a_fixed_form() {
    assertStoredAs(
        new RestaurantEdit.SetOutagePolicy("r", new OutagePolicy(true, false), 5),
        "{'op':'set-outage-policy','restaurantId':'r','policy':{'pauseWithoutKitchen':true,'exceedSlotLimit':false},'atMillis':5}");
    assertStoredAs(
        new RestaurantEdit.SetAutoPause("r", AutoPause.NO_KITCHEN, 5),
        "{'op':'set-auto-pause','restaurantId':'r','reason':'NO_KITCHEN','atMillis':5}");
  }

  @Test
  void assigned_rates_are_written_in_a_fixed_form() {
    TaxedItem cola = new TaxedItem("a", "cola");
    assertStoredAs(
        new AssignRates(
            "r",
            "2027-04-01",
            List.of(
                new AssignRates.Assignment(TaxedItem.dish("a"), null, TaxRate.ofPercent(5)),
                new AssignRates.Assignment(cola, new TaxedItem("b", "cola"), null)),
            5),
        "{'op':'assign-rates','restaurantId':'r','day':'2027-04-01','assignments':[{'to':{'itemId':'a'},'percent':5},"
            + "{'to':{'itemId':'a','choiceId':'cola'},'like':{'itemId':'b','choiceId':'cola'}}],'atMillis':5}");
    assertStoredAs(
        new SetVat("r", Vat.NONE, 5, List.of(cola), List.of(7L)),
        "{'op':'set-vat','restaurantId':'r','vat':{'percents':{}},'atMillis':5,'offSale':[{'itemId':'a','choiceId':'cola'}],'seenAssignments':[7]}");
  }

  @Test
  void own_drivers_are_written_in_a_fixed_form() {
    assertStoredAs(
        new RestaurantEdit.SetDrivers("r", DriverPolicy.OWN_FIRST, 5),
        "{'op':'set-drivers','restaurantId':'r','drivers':'OWN_FIRST','atMillis':5}");
    assertStoredAs(
        new SetVat(
            "r",
            new Vat(
                "GB123456789",
                null,
                "1 Elvet",
                TaxRate.ofPercent(20),
                Map.of("b", TaxRate.ofPercent(0), "a", TaxRate.ofPercent(5))),
            5),
        "{'op':'set-vat','restaurantId':'r','vat':{'number':'GB123456789','address':'1 Elvet',"
            + "'deliveryPercent':20,'percents':{'a':5,'b':0}},'atMillis':5}");
    assertStoredAs(
        new AssignDriver(ORDER, null, ActorRole.RESTAURANT, 5),
        "{'op':'hand-over','orderId':'"
            + ORDER
            + "','driver':null,'by':'RESTAURANT','atMillis':5}");
  }

  @Test
  void optional_fields_of_operations_are_written_in_a_fixed_form() {
    assertStoredAs(
        new SetFavourite("c", "r", true, 5, true),
        "{'op':'set-favourite','customerId':'c','restaurantId':'r','on':true,'atMillis':5,'byAccount':true}");
    assertStoredAs(
        new OrderCommand(
            "o", "c", ActorRole.COURIER, OrderCommandKind.DELIVER, null, 5, null, null, "a", null),
        "{'op':'order-command','orderId':'o','customerId':'c','by':'COURIER','kind':'DELIVER',"
            + "'reason':null,'atMillis':5,'deliveredBy':'a'}");
    assertStoredAs(
        new CreateAccount("a", "Ann", "ann", Role.COURIER, HASH, null, 5, true),
        "{'op':'create-account','accountId':'a','name':'Ann','key':'ann','role':'COURIER',"
            + "'passwordHash':'h','guestId':null,'createdAtMillis':5,'approved':true}");
  }

  @Test
  void a_rise_is_written_in_a_fixed_form() {
    assertStoredAs(
        new RaiseFeatureLevel(6, true, 13, null),
        "{'op':'raise-level','to':6,'isNew':true,'retentionMonths':13}");
    assertStoredAs(
        new RaiseFeatureLevel(6, true, null, null), "{'op':'raise-level','to':6,'isNew':true}");
  }

  private static void assertStoredAs(Operation operation, String singleQuoted) {
    String json = singleQuoted.replace('\'', '"');
    assertThat(Json.text(operation)).isEqualTo(json);
    assertThat(Json.read(json, Operation.class)).isEqualTo(operation);
  }
}
