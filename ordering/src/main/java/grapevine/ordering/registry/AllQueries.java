package grapevine.ordering.registry;

import grapevine.ordering.Query;
import grapevine.ordering.access.ListAccess;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.contacts.GetContacts;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.erasure.ErasureQuery;
import grapevine.ordering.mail.ConsentQuery;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.offers.ListRestaurantOffers;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.orders.LimitQuery;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.reviews.GetReview;
import grapevine.ordering.reviews.ListReviews;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import grapevine.ordering.shops.ShopQuery;
import grapevine.ordering.tablets.TabletQuery;
import grapevine.ordering.takings.GetReceipt;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.ListVouchers;
import grapevine.ordering.watch.ReadWatched;
import grapevine.ordering.webhooks.WebhookQuery;
import java.util.List;

/** Lists the classes in which the features declare their queries and answers. */
public final class AllQueries implements Query.Declarations {
  @Override
  public List<Class<?>> classes() {
    return List.of(
        AccountQuery.class,
        PlaceQuery.class,
        RestaurantQuery.class,
        ShopQuery.class,
        OrderQuery.class,
        LimitQuery.class,
        DeliveryQuery.class,
        MessageQuery.class,
        ListReviews.class,
        GetReview.class,
        GetVoucher.class,
        ListVouchers.class,
        ListRestaurantOffers.class,
        GetTakings.class,
        GetReceipt.class,
        LedgerQuery.class,
        GetMarketplaceTerms.class,
        TabletQuery.class,
        ListAccess.class,
        MailQuery.class,
        SecondFactorQuery.class,
        ConsentQuery.class,
        Settings.class,
        Connections.class,
        WebhookQuery.class,
        GetContacts.class,
        OfficeQuery.class,
        ErasureQuery.class,
        ReadWatched.class);
  }
}
