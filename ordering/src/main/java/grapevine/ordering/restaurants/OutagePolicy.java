package grapevine.ordering.restaurants;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The owner's choices for times when something is down.
 *
 * @param pauseWithoutKitchen whether orders for now pause while nobody looks at them (R31)
 * @param exceedSlotLimit whether customers can order without a majority, although their orders
 *     cannot be counted against the limit for each quarter of an hour until it is back
 */
@NullMarked
public record OutagePolicy(boolean pauseWithoutKitchen, boolean exceedSlotLimit) {
  public static OutagePolicy of(String restaurantId, CommittedState state)
      throws CommittedState.Outdated {
    Optional<OutagePolicy> chosen =
        LastWriteRegisters.remembered(
                RestaurantEdit.SetOutagePolicy.class,
                RestaurantEdit.SetOutagePolicy.KIND,
                RestaurantEdit::restaurantId,
                restaurantId,
                state)
            .map(RestaurantEdit.SetOutagePolicy::policy);
    return chosen.isPresent() ? chosen.get() : byDefault(restaurantId, state);
  }

  /**
   * Until its owner has chosen, a real shop's restaurant pauses. One that sends its new orders to a
   * webhook does not, because its kitchen may be a program that never looks at a list.
   */
  public static OutagePolicy byDefault(String restaurantId, CommittedState state)
      throws CommittedState.Outdated {
    boolean pauses =
        state.level() >= FeatureLevel.PAUSE_BY_DEFAULT
            && CatalogueFact.in(state).filter(catalogue -> !catalogue.demo()).isPresent()
            && !WebhookStorageSchema.sendsNewOrdersOf(restaurantId, new FactReader(state, false));
    return new OutagePolicy(pauses, false);
  }
}
