package grapevine.ordering.shops;

import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import java.util.Optional;

/** Reads the branding that owners have set for their shops, from one committed state. */
record ShopBrandingReader(CommittedState committed) {

  Optional<SetShopBranding> look(String restaurantId) throws CommittedState.Outdated {
    return new LastWriteRegisters(committed)
        .newest(
            SetShopBranding.class,
            ShopOperations.KIND.register(restaurantId),
            ShopOperations.KIND,
            set -> set.restaurantId().equals(restaurantId));
  }

  /** The hash of a dish's photo. */
  Optional<String> photo(String restaurantId, String itemId) throws CommittedState.Outdated {
    return new LastWriteRegisters(committed)
        .newest(
            SetDishPhoto.class,
            ShopOperations.photoOf(restaurantId, itemId),
            ShopOperations.KIND,
            set -> set.restaurantId().equals(restaurantId) && set.itemId().equals(itemId))
        .map(SetDishPhoto::photo);
  }
}
