package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexedFields;
import grapevine.ordering.OpeningHours;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.state.OperationRow;
import java.util.List;
import java.util.Optional;

/**
 * An edit of a restaurant's menu, hours or terms. Each kind of edit writes its own last-write-wins
 * register, for one dish or for the whole restaurant: the newest edit by (Lamport timestamp, call
 * id) wins. Concurrent edits of different dishes or settings therefore all take effect. Those of
 * one dish or option group are merged by {@link MenuEditMerge}. An edit of a dish that does not
 * exist has no effect.
 */
public sealed interface RestaurantEdit extends Operation {
  long atMillis();

  /** Whether the row is an edit that was made after this time. */
  static boolean isAfter(OperationRow row, long millis) {
    return row.as(RestaurantEdit.class).filter(edit -> edit.atMillis() > millis).isPresent();
  }

  String restaurantId();

  /**
   * Creates a restaurant, or changes its profile. A restaurant with an id from {@link
   * DerivedIds#restaurantId} exists once it has a profile.
   */
  record SetProfile(String restaurantId, RestaurantProfile profile, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(27, "profile");
    static final OperationType TYPE =
        new OperationType("set-profile", SetProfile.class)
            .keyedBy(
                KIND, IndexedFields::restaurantId, KIND::register, id -> RestaurantKeys.profiles());

    public SetProfile {
      requireRestaurant(restaurantId);
      Bounds.present("profile", profile);
    }
  }

  /**
   * Hides a restaurant from search results, or shows it again. A hidden restaurant accepts no
   * orders.
   */
  record SetListed(String restaurantId, boolean listed, long atMillis) implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(28, "listed");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-listed", SetListed.class, KIND);

    public SetListed {
      requireRestaurant(restaurantId);
    }
  }

  /**
   * Replaces the whole menu, in the given order. It contains all dishes that are not deleted,
   * including withdrawn ones. A newer {@link EditDish} still applies to its dish, as does a
   * concurrent one, and a dish that was added concurrently is kept. The same holds for option
   * groups and for the rules of headings, so a heading loses its rules by being listed with {@link
   * Availability#ALWAYS}.
   *
   * @param withdrawn null if the menu remembers nothing of withdrawn and deleted dishes
   * @param changes for {@link MenuEditMerge}; null to replace all earlier edits
   */
  record SetMenu(
      String restaurantId,
      List<MenuDish> dishes,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Menu.Option> optionGroups,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HeadingRules> headings,
      @JsonInclude(JsonInclude.Include.NON_NULL) WithdrawnDishes withdrawn,
      @JsonInclude(JsonInclude.Include.NON_NULL) MenuChanges changes)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(29, "menu");
    static final OperationType TYPE = RestaurantKeys.ofRestaurant("set-menu", SetMenu.class, KIND);

    public SetMenu {
      requireRestaurant(restaurantId);
      dishes = Bounds.list("dishes", dishes, Bounds.STORED_DISHES);
      optionGroups =
          Bounds.list("optionGroups", optionGroups, Bounds.OPTION_GROUPS).stream()
              .map(RestaurantEdit::shared)
              .toList();
      headings = Bounds.list("headings", headings, Bounds.LIMITED_HEADINGS);
    }

    public SetMenu(
        String restaurantId,
        List<MenuDish> dishes,
        long atMillis,
        List<Menu.Option> optionGroups,
        List<HeadingRules> headings,
        WithdrawnDishes withdrawn) {
      this(restaurantId, dishes, atMillis, optionGroups, headings, withdrawn, null);
    }

    /** A menu without shared option groups and rules for headings. */
    public SetMenu(String restaurantId, List<MenuDish> dishes, long atMillis) {
      this(restaurantId, dishes, atMillis, List.of(), List.of(), null);
    }

    public SetMenu with(MenuChanges newChanges) {
      return new SetMenu(
          restaurantId, dishes, atMillis, optionGroups, headings, withdrawn, newChanges);
    }

    @Override
    public int level() {
      if (changes != null) {
        return FeatureLevel.MERGED_MENU_EDITS;
      }
      return withdrawn == null && dishes.size() <= Bounds.MENU_DISHES
          ? TYPE.level()
          : FeatureLevel.DELETED_DISHES;
    }
  }

  /**
   * Creates, replaces or deletes an option group that dishes share.
   *
   * @param group null to delete the group, which also takes it off its dishes
   * @param before as in {@link EditDish}
   */
  record SetOptionGroup(
      String restaurantId,
      String groupId,
      Menu.Option group,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Menu.Option before)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(46, "option_group");
    static final OperationType TYPE =
        RestaurantKeys.ofMenuPart(
            "set-option-group", SetOptionGroup.class, KIND, IndexedFields::groupId);

    public SetOptionGroup {
      requireRestaurant(restaurantId);
      Bounds.required("groupId", groupId, Bounds.ID_CHARS);
      if (group != null && !group.id().equals(groupId)) {
        throw new IllegalArgumentException("groupId must be the id of the group");
      }
      group = group == null ? null : shared(group);
      before = before == null ? null : shared(before);
    }

    public SetOptionGroup(String restaurantId, String groupId, Menu.Option group, long atMillis) {
      this(restaurantId, groupId, group, atMillis, null);
    }

    @Override
    public int level() {
      return before == null ? TYPE.level() : FeatureLevel.MERGED_MENU_EDITS;
    }
  }

  /**
   * Switches a choice in or out of stock. It has a register of its own, so that a cook's switch and
   * an owner's concurrent edit of the prices both take effect.
   *
   * @param itemId the dish whose own option has the choice; null for a choice of a shared group
   * @param untilMillis as in {@link SetDishAvailability}
   */
  record SetChoiceAvailability(
      String restaurantId,
      @JsonInclude(JsonInclude.Include.NON_NULL) String itemId,
      String choiceId,
      boolean inStock,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long untilMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(47, "choice_switched");
    static final OperationType TYPE =
        RestaurantKeys.ofMenuPart(
            "switch-choice",
            SetChoiceAvailability.class,
            KIND,
            fields -> fields.choiceId() == null ? null : key(fields.itemId(), fields.choiceId()));

    public SetChoiceAvailability {
      requireRestaurant(restaurantId);
      Bounds.optional("itemId", itemId, Bounds.ID_CHARS);
      Bounds.required("choiceId", choiceId, Bounds.ID_CHARS);
    }

    static String key(String itemId, String choiceId) {
      return itemId == null ? choiceId : itemId + "/" + choiceId;
    }
  }

  /** Sets when the dishes under a heading can be ordered. */
  record SetHeadingRules(
      String restaurantId, String heading, Availability availability, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(48, "heading_rules");
    static final OperationType TYPE =
        RestaurantKeys.ofMenuPart(
            "set-heading-rules", SetHeadingRules.class, KIND, IndexedFields::heading);

    public SetHeadingRules {
      requireRestaurant(restaurantId);
      Bounds.required("heading", heading, Bounds.NAME_CHARS);
      Bounds.present("availability", availability);
    }
  }

  /** A dish of {@link SetMenu}. */
  record MenuDish(String itemId, DishDetails dish) {
    public MenuDish {
      Bounds.required("itemId", itemId, Bounds.ID_CHARS);
      Bounds.present("dish", dish);
    }

    /** The dish as a reader of the menu sees it. */
    DishDetails details() {
      return dish.options() == null ? StaffDishView.of(itemId, dish).detailsWithOptions() : dish;
    }
  }

  /**
   * Adds a dish to the menu. The dish's id is derived from the call id, so a retry adds the same
   * dish.
   */
  record AddDish(String restaurantId, String itemId, DishDetails dish, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(20, "dish_added");
    static final OperationType TYPE =
        new OperationType("add-dish", AddDish.class, KIND, AddDish::index);

    public AddDish {
      requireDish(restaurantId, itemId);
      Bounds.present("dish", dish);
    }

    /**
     * The dish's id must be derived from this call id. Otherwise two updates could add the same
     * dish.
     */
    private static Optional<IndexEntry> index(IndexedFields fields) {
      String derived = DerivedIds.dishId(Hash128.of(fields.callId()));
      return fields.restaurantId() != null && derived.equals(fields.itemId())
          ? Optional.of(
              new IndexEntry(
                  KIND,
                  RestaurantKeys.dish(fields.restaurantId(), fields.itemId()),
                  RestaurantKeys.dishesOf(fields.restaurantId()),
                  fields.lamport()))
          : Optional.empty();
    }
  }

  /**
   * Changes the details of a dish. It does not change whether the dish is in stock.
   *
   * @param before the details that this edit has seen, for {@link MenuEditMerge}; null to replace
   *     them all
   */
  record EditDish(
      String restaurantId,
      String itemId,
      DishDetails dish,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) DishDetails before)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(21, "dish_edited");
    static final OperationType TYPE =
        RestaurantKeys.ofDish("edit-dish", EditDish.class, KIND, RestaurantKeys::dish);

    public EditDish {
      requireDish(restaurantId, itemId);
      Bounds.present("dish", dish);
    }

    public EditDish(String restaurantId, String itemId, DishDetails dish, long atMillis) {
      this(restaurantId, itemId, dish, atMillis, null);
    }

    @Override
    public int level() {
      return before == null ? TYPE.level() : FeatureLevel.MERGED_MENU_EDITS;
    }
  }

  /**
   * Switches a dish in or out of stock, until it is switched again.
   *
   * @param untilMillis when a dish that has run out is in stock again by itself; null, and then not
   *     written, if it is switched by hand
   */
  record SetDishAvailability(
      String restaurantId,
      String itemId,
      boolean inStock,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long untilMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(22, "dish_switched");
    static final OperationType TYPE =
        RestaurantKeys.ofDish(
            "switch-dish", SetDishAvailability.class, KIND, RestaurantKeys::dishSwitch);

    public SetDishAvailability {
      requireDish(restaurantId, itemId);
    }
  }

  record SetHours(String restaurantId, OpeningHours hours, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(23, "hours");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-hours", SetHours.class, KIND);

    public SetHours {
      requireRestaurant(restaurantId);
      Bounds.present("hours", hours);
    }
  }

  /**
   * Pauses a restaurant: until this time it accepts no orders, even during its opening hours.
   *
   * @param untilMillis null to end the pause
   */
  record SetPause(String restaurantId, Long untilMillis, long atMillis) implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(24, "pause");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-pause", SetPause.class, KIND);

    public SetPause {
      requireRestaurant(restaurantId);
    }
  }

  /**
   * Pauses orders for now until the kitchen is back (R31). It has a register of its own, so that it
   * never ends a pause that people have set.
   *
   * @param reason null to end the pause
   */
  record SetAutoPause(String restaurantId, AutoPause reason, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(49, "auto_pause");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-auto-pause", SetAutoPause.class, KIND);

    public SetAutoPause {
      requireRestaurant(restaurantId);
    }
  }

  record SetOutagePolicy(String restaurantId, OutagePolicy policy, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(50, "outage_policy");
    static final OperationType TYPE =
        new OperationType("set-outage-policy", SetOutagePolicy.class)
            .keyedBy(
                KIND,
                IndexedFields::restaurantId,
                KIND::register,
                id -> RestaurantKeys.outagePolicies());

    public SetOutagePolicy {
      requireRestaurant(restaurantId);
      Bounds.present("policy", policy);
    }
  }

  /**
   * Sets the minimum order and the delivery fees. The delivery radius stays the same.
   *
   * @param zones empty, and then not written, if the distance does not matter
   * @param districts the same if the postcode district does not matter
   */
  record SetTerms(
      String restaurantId,
      long minimumOrderPence,
      List<DeliveryTerms.Band> bands,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DeliveryTerms.Zone> zones,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DeliveryTerms.DistrictFee> districts)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(25, "terms");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-terms", SetTerms.class, KIND);

    public SetTerms {
      requireRestaurant(restaurantId);
      Bounds.pence("minimumOrderPence", minimumOrderPence);
      bands = Bounds.list("bands", bands, Bounds.FEE_BANDS);
      if (bands.isEmpty()) {
        throw new IllegalArgumentException("bands is required");
      }
      zones = Bounds.list("zones", zones, Bounds.FEE_BANDS);
      districts = Bounds.list("districts", districts, Bounds.DISTRICT_FEES);
    }

    /** Terms that do not depend on the address. */
    public SetTerms(
        String restaurantId,
        long minimumOrderPence,
        List<DeliveryTerms.Band> bands,
        long atMillis) {
      this(restaurantId, minimumOrderPence, bands, atMillis, List.of(), List.of());
    }
  }

  /** Replaces all zones. They are not in {@link SetTerms}, which programs send without them. */
  record SetDeliveryZones(String restaurantId, DeliveryZones map, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(51, "delivery_zones");

    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-delivery-zones", SetDeliveryZones.class, KIND);

    public SetDeliveryZones {
      requireRestaurant(restaurantId);
      Bounds.present("map", map);
    }
  }

  /** Replaces the legal notice and the terms of sale. */
  record SetLegalTexts(String restaurantId, LegalTexts texts, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(52, "legal_texts");

    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-legal-texts", SetLegalTexts.class, KIND);

    public SetLegalTexts {
      requireRestaurant(restaurantId);
      Bounds.present("texts", texts);
    }
  }

  /** Chooses who is offered the deliveries that are ordered from now on. */
  record SetDrivers(String restaurantId, DriverPolicy drivers, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(40, "drivers");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-drivers", SetDrivers.class, KIND);

    public SetDrivers {
      requireRestaurant(restaurantId);
      Bounds.present("drivers", drivers);
    }
  }

  /**
   * Sets the payment methods that a restaurant accepts.
   *
   * @param cashStepPence as in {@link PaymentTerms}
   */
  record SetPaymentMethods(
      String restaurantId,
      List<PaymentMethod> methods,
      long atMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer cashStepPence)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(41, "payment_methods");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-payment-methods", SetPaymentMethods.class, KIND);

    public SetPaymentMethods {
      requireRestaurant(restaurantId);
      methods = PaymentTerms.stated(methods);
      cashStepPence = PaymentTerms.statedStep(cashStepPence);
    }

    @Override
    public int level() {
      return PaymentTerms.isOnlineOnly(methods) ? FeatureLevel.UNPAID_LIMITS : TYPE.level();
    }
  }

  /**
   * An operator names the Stripe account to which a restaurant's orders are paid.
   *
   * @param account null to take it away
   */
  record SetStripeAccount(String restaurantId, String account, long atMillis)
      implements RestaurantEdit {
    public static final OperationKind KIND = new OperationKind(42, "stripe_account");
    static final OperationType TYPE =
        RestaurantKeys.ofRestaurant("set-stripe-account", SetStripeAccount.class, KIND);

    public SetStripeAccount {
      requireRestaurant(restaurantId);
      Bounds.optional("account", account, Bounds.ID_CHARS);
    }
  }

  /** A shared option group as it is stored. */
  private static Menu.Option shared(Menu.Option group) {
    if (group.hasVariants()) {
      throw new IllegalArgumentException("a shared option group cannot hold variants");
    }
    return group.asStored();
  }

  private static void requireRestaurant(String restaurantId) {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
  }

  private static void requireDish(String restaurantId, String itemId) {
    requireRestaurant(restaurantId);
    Bounds.required("itemId", itemId, Bounds.ID_CHARS);
  }
}
