package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.common.PermittedSubtypes;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.contacts.GetContacts;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.erasure.ErasureQuery;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.messages.MessageQuery;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.reviews.GetReview;
import grapevine.ordering.reviews.ListReviews;
import grapevine.ordering.shops.ShopQuery;
import grapevine.ordering.takings.GetReceipt;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.ListVouchers;
import grapevine.ordering.webhooks.WebhookQuery;

/**
 * A question about the replicated state. If the answer depends on the time, the query contains the
 * time as {@code atMillis}. Replica managers do not read a clock to answer, so two of them give the
 * same answer.
 *
 * @param <A> the type of a successful answer. A query that fails gets {@link Answer.NotFound} or
 *     {@link Answer.Invalid}
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "ask")
@PermittedSubtypes({
  AccountQuery.class,
  PlaceQuery.class,
  RestaurantQuery.class,
  ShopQuery.class,
  OrderQuery.class,
  DeliveryQuery.class,
  MessageQuery.class,
  ListReviews.class,
  GetReview.class,
  GetVoucher.class,
  ListVouchers.class,
  GetTakings.class,
  GetReceipt.class,
  MailQuery.class,
  Settings.class,
  WebhookQuery.class,
  GetContacts.class,
  OfficeQuery.class,
  ErasureQuery.class,
  ReadWatched.class
})
public interface Query<A extends Answer> {
  int DEFAULT_LIMIT = 20;
  int MAX_LIMIT = 100;
}
