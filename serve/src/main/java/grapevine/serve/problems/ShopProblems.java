package grapevine.serve.problems;

import grapevine.common.region.Phrase;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.kitchens.KitchenMonitor;
import grapevine.ordering.mail.MailReader;
import grapevine.ordering.restaurants.AutoPause;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListRange;
import grapevine.ordering.text.TextCleaner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The problems that the replicated state shows. */
final class ShopProblems {
  private static final Duration ERASURE_MAX = Duration.ofDays(1);
  private static final Duration DROPPED_MAIL_LISTED = Duration.ofDays(1);
  private static final int RESTAURANTS_MAX = 20;

  private ShopProblems() {}

  /**
   * @param listed the keys of the problems that are in the list so far
   */
  static List<Problem> in(CommittedState state, long nowMillis, Set<String> listed)
      throws CommittedState.Outdated {
    List<Problem> found = new ArrayList<>();
    WorkListRange overdue =
        new WorkListRange(
            Erasure.OPEN,
            ListCursor.endOf(Long.MIN_VALUE),
            nowMillis - ERASURE_MAX.toMillis(),
            false);
    if (!state.listed(overdue, 1).isEmpty()) {
      found.add(
          Problem.Code.ERASURE_STUCK.serious(
              "An erasure of personal data has been open for over a day.",
              "See what it waits for in the office, under Settings, Erasures."));
    }
    if (MailReader.droppedAsLate(state, nowMillis - DROPPED_MAIL_LISTED.toMillis()) > 0) {
      found.add(
          Problem.Code.MAIL_DROPPED
              .serious(
                  "Some emails were not sent, because they were over twelve hours late.",
                  "See which in the office, under Settings, Email, and tell those customers yourself if it still matters.")
              .asWarning());
    }
    // In a marketplace, a paused restaurant is its owner's affair.
    boolean isOwn =
        new FactReader(state, false).settings().business() == Settings.Business.ONE_RESTAURANT;
    KitchenMonitor.paused(state, nowMillis).stream()
        .limit(RESTAURANTS_MAX)
        .map(paused -> ofPause(paused).seriousOnlyIf(isOwn))
        .forEach(found::add);
    KitchenMonitor.losingOrders(
            state, nowMillis, id -> listed.contains(Problem.Code.ORDERS_UNSEEN + "/" + id))
        .stream()
        .limit(RESTAURANTS_MAX)
        .map(ShopProblems::ofUnseenOrders)
        .forEach(found::add);
    return found;
  }

  /** It is only a warning, because the owner was alerted while each of these orders waited. */
  private static Problem ofUnseenOrders(Restaurant restaurant) {
    return Problem.Code.ORDERS_UNSEEN
        .serious(
            Phrase.of(
                "Orders for {{restaurant}} have expired unanswered, and it does not pause when nobody is there to see them.",
                Map.of("restaurant", TextCleaner.plain(restaurant.name()))),
            "Choose whether it should pause, and save your choice: on the kitchen's page, under Settings, Hours.")
        .asWarning()
        .about(restaurant.id());
  }

  private static Problem ofPause(Restaurant restaurant) {
    String message =
        restaurant.autoPause() == AutoPause.NO_KITCHEN
            ? "{{restaurant}} is paused, because no kitchen screen is connected."
            : "{{restaurant}} is paused, because two orders in a row were not answered.";
    return Problem.Code.RESTAURANT_PAUSED
        .serious(
            Phrase.of(message, Map.of("restaurant", TextCleaner.plain(restaurant.name()))),
            "Open the kitchen's page, and leave it open.")
        .about(restaurant.id());
  }
}
