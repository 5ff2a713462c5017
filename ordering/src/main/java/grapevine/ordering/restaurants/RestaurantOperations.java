package grapevine.ordering.restaurants;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class RestaurantOperations {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("set-stock", SetStock.class),
          SetVat.TYPE,
          KitchenEdit.SetProfile.TYPE,
          KitchenEdit.SetListed.TYPE,
          KitchenEdit.SetMenu.TYPE,
          KitchenEdit.SetHours.TYPE,
          KitchenEdit.SetPause.TYPE,
          KitchenEdit.SetTerms.TYPE,
          KitchenEdit.SetDrivers.TYPE,
          KitchenEdit.SetPaymentMethods.TYPE,
          KitchenEdit.SetStripeAccount.TYPE,
          KitchenEdit.AddDish.TYPE,
          KitchenEdit.EditDish.TYPE,
          KitchenEdit.SwitchDish.TYPE,
          SetFavourite.TYPE);

  private RestaurantOperations() {}
}
