package grapevine.ordering.shops;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.List;
import java.util.Optional;

/**
 * Forced: gives a shop the first of these addresses that no other shop has ever had. Its former
 * addresses stay its own, because they are printed on leaflets.
 *
 * @param onlyFirst whether a shop that has an address keeps it
 */
public record SetShopAddress(String restaurantId, List<String> wishes, boolean onlyFirst)
    implements ForcedOperation {

  /** How many addresses a shop can take from others. One more is not understood. */
  public static final int ADDRESSES_MAX = 20;

  private static final int WISHES_MAX = 20;

  public SetShopAddress {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    wishes = Bounds.texts("wishes", wishes, WISHES_MAX, Bounds.ID_CHARS);
  }

  /** The restaurant that has an address, or had it. */
  record HolderFact(String restaurantId) {
    static String key(String address) {
      return ForcedFacts.key("shop-address", address);
    }
  }

  /**
   * @param held how many addresses the shop has had, with this one
   */
  record AddressFact(String address, int held) {
    static String key(String restaurantId) {
      return ForcedFacts.key("address-of-shop", restaurantId);
    }
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = AddressFact.key(restaurantId);
    int held = state.find(key, AddressFact.class).map(AddressFact::held).orElse(0);
    if (onlyFirst && held > 0) {
      return ForcedResult.DONE;
    }
    for (String wish : wishes) {
      Optional<HolderFact> holder = state.find(HolderFact.key(wish), HolderFact.class);
      if (holder.isEmpty()) {
        if (held >= ADDRESSES_MAX) {
          return new ForcedResult.NotUnderstood();
        }
        state.keep(HolderFact.key(wish), new HolderFact(restaurantId));
        state.keep(key, new AddressFact(wish, held + 1));
        return ForcedResult.DONE;
      }
      if (holder.get().restaurantId().equals(restaurantId)) {
        state.keep(key, new AddressFact(wish, held));
        return ForcedResult.DONE;
      }
    }
    return new ForcedResult.NameTaken();
  }
}
