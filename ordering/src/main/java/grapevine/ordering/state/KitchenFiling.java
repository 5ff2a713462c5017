package grapevine.ordering.state;

import grapevine.common.Hash128;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.KitchenEdit;
import grapevine.ordering.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongBiFunction;

/**
 * Files the edits of restaurants (see {@link Filing}). The subject is the register that is edited,
 * such as a dish, and lists the newest edit by (lamport, call id) first. The audience is the
 * restaurant. Favourites are registers too, but their audience is the customer. Disks depend on it:
 * it must never change.
 */
public final class KitchenFiling {
  static final List<FilingRule> RULES =
      List.of(
          new FilingRule(KitchenEdit.AddDish.class, KitchenFiling::added),
          ofDish(KitchenEdit.EditDish.class, OperationKind.DISH_EDITED, KitchenFiling::dish),
          ofDish(
              KitchenEdit.SwitchDish.class, OperationKind.DISH_SWITCHED, KitchenFiling::dishSwitch),
          ofRestaurant(KitchenEdit.SetHours.class, OperationKind.HOURS),
          ofRestaurant(KitchenEdit.SetPause.class, OperationKind.PAUSE),
          ofRestaurant(KitchenEdit.SetTerms.class, OperationKind.TERMS),
          ofRestaurant(KitchenEdit.SetListed.class, OperationKind.LISTED),
          ofRestaurant(KitchenEdit.SetMenu.class, OperationKind.MENU),
          new FilingRule(KitchenEdit.SetProfile.class, KitchenFiling::profile),
          new FilingRule(Operation.SetFavourite.class, KitchenFiling::favourite));

  private KitchenFiling() {}

  /** The audience of a restaurant's edits, except new dishes and profiles. */
  public static long editsOf(String restaurantId) {
    return Filing.subjectOf("kitchen/" + restaurantId);
  }

  /** The audience of all profiles. The restaurants that owners have opened are found by it. */
  public static long profiles() {
    return Filing.subjectOf("profiles");
  }

  public static long dishesOf(String restaurantId) {
    return Filing.subjectOf("dishes/" + restaurantId);
  }

  /** The subject of a dish's edits. */
  public static long dish(String restaurantId, String itemId) {
    return Filing.subjectOf("dish/" + restaurantId + "/" + itemId);
  }

  /**
   * The subject of updates that switch a dish in or out of stock. It is not {@link #dish}, so that
   * rows of one kind do not hide those of the other.
   */
  public static long dishSwitch(String restaurantId, String itemId) {
    return Filing.subjectOf("switch/" + restaurantId + "/" + itemId);
  }

  /** The subject of edits of a whole restaurant: hours, pause, terms. */
  public static long register(OperationKind kind, String restaurantId) {
    return Filing.subjectOf(kind.label() + "/" + restaurantId);
  }

  static long favourite(String customerId, String restaurantId) {
    return Filing.subjectOf("favourite/" + customerId + "/" + restaurantId);
  }

  public static long favouritesOf(String customerId) {
    return Filing.subjectOf("favourites/" + customerId);
  }

  /**
   * The dish's id must be derived from this call id. Otherwise two updates could add the same dish.
   */
  private static Optional<Filing> added(FilingFields fields) {
    String derived = CanonicalHash.dishId(Hash128.of(fields.callId()));
    return fields.restaurantId() != null && derived.equals(fields.itemId())
        ? Optional.of(
            new Filing(
                OperationKind.DISH_ADDED,
                dish(fields.restaurantId(), fields.itemId()),
                dishesOf(fields.restaurantId()),
                fields.lamport()))
        : Optional.empty();
  }

  private static FilingRule ofDish(
      Class<? extends Operation> type,
      OperationKind kind,
      ToLongBiFunction<String, String> register) {
    return new FilingRule(
        type,
        fields ->
            fields.restaurantId() == null || fields.itemId() == null
                ? Optional.empty()
                : Optional.of(
                    new Filing(
                        kind,
                        register.applyAsLong(fields.restaurantId(), fields.itemId()),
                        editsOf(fields.restaurantId()),
                        fields.lamport())));
  }

  private static FilingRule ofRestaurant(Class<? extends Operation> type, OperationKind kind) {
    return new FilingRule(
        type,
        fields ->
            Optional.ofNullable(fields.restaurantId())
                .map(id -> new Filing(kind, register(kind, id), editsOf(id), fields.lamport())));
  }

  private static Optional<Filing> profile(FilingFields fields) {
    return Optional.ofNullable(fields.restaurantId())
        .map(
            id ->
                new Filing(
                    OperationKind.PROFILE,
                    register(OperationKind.PROFILE, id),
                    profiles(),
                    fields.lamport()));
  }

  private static Optional<Filing> favourite(FilingFields fields) {
    return fields.customerId() == null || fields.restaurantId() == null
        ? Optional.empty()
        : Optional.of(
            new Filing(
                OperationKind.FAVOURITE,
                favourite(fields.customerId(), fields.restaurantId()),
                favouritesOf(fields.customerId()),
                fields.lamport()));
  }
}
