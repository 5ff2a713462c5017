package grapevine.frontend.watch;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.watch.WatchTarget;
import java.util.List;

/**
 * A client's request to see one order or list on its event stream, and the format in which to send
 * it.
 *
 * @param name for {@link Form#WHOLE} the name of the events, otherwise the client's name for the
 *     watch
 * @param things the one order or list; or the parts of a courier's area
 * @param area null unless this is a courier's list of the nearest offers
 */
public record Watch(Form form, String name, List<WatchTarget> things, OfferArea area) {
  /** The most offers that a courier is shown. */
  public static final int OFFERS_MAX = 50;

  /** Says once a second whether the stream's lists are complete (R31). */
  public static final Watch SIDE = new Watch(Form.SIDE, "side", List.of(), null);

  public enum Form {
    /** Each event has the whole order, or the whole page. */
    WHOLE,
    /** The list once, and then single orders as they come, change and go. */
    CHANGES,
    /** No events: the stream only ends with the session. */
    SESSION,
    /** No list, but a {@link SideEvent} each second. */
    SIDE
  }

  public Watch {
    things = List.copyOf(things);
  }

  public static Watch whole(String event, WatchTarget thing) {
    return new Watch(Form.WHOLE, event, List.of(thing), null);
  }

  public static Watch changes(String name, WatchTarget thing) {
    return new Watch(Form.CHANGES, name, List.of(thing), null);
  }

  public static Watch nearest(String name, OfferArea area) {
    return new Watch(Form.CHANGES, name, List.copyOf(area.parts()), area);
  }

  static Watch of(Session session) {
    String id = session.accountId();
    List<Long> keys =
        List.of(
            Session.endCallId(session.id()).high(),
            IndexKeys.ofFact(Tablet.isId(id) ? Tablet.key(id) : AccountStorageSchema.accountKey(id))
                .high(),
            IndexKeys.ofFact(SettingsFact.KEY).high(),
            CatalogueFact.INDEX_KEY);
    Query<?> query = new AccountQuery.GetSession(session);
    return new Watch(Form.SESSION, "", List.of(new WatchTarget.QueryTarget(query, keys)), null);
  }
}
