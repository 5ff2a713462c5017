package grapevine.frontend.watch;

import grapevine.ordering.Query;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.WatchTarget;
import grapevine.ordering.accounts.AccountFacts;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.deliveries.OfferArea;
import java.util.List;

/**
 * One thing that a client wants to see on its stream, and in which form.
 *
 * @param name for {@link Form#WHOLE} the name of the events, else the client's word for the watch
 * @param things one; or the parts of the area
 * @param area null unless this is a courier's list of the nearest offers
 */
public record Watch(Form form, String name, List<WatchTarget> things, OfferArea area) {
  /** The most offers that a courier is shown. */
  public static final int OFFERS_MAX = 50;

  public enum Form {
    /** Each event has the whole order, or the whole page. */
    WHOLE,
    /** The list once, and then single orders as they come, change and go. */
    CHANGES,
    /** No events: the stream only ends with the session. */
    SESSION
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
    List<Long> keys =
        List.of(
            Session.endCallId(session.id()).high(),
            IndexKeys.ofFact(AccountFacts.accountKey(session.accountId())).high(),
            IndexKeys.ofFact(SettingsFact.KEY).high());
    Query<?> query = new AccountQuery.GetSession(session);
    return new Watch(Form.SESSION, "", List.of(new WatchTarget.QueryTarget(query, keys)), null);
  }
}
