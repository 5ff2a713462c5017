package grapevine.ordering.places;

import grapevine.ordering.OperationType;
import grapevine.ordering.state.OperationKind;
import java.util.List;

/** The operations of this feature. */
public final class ProviderOperations {
  public static final List<OperationType> TYPES =
      List.of(
          ProviderFact.AreaWanted.TYPE,
          ProviderFact.RatingsWanted.TYPE,
          ProviderFact.PostcodeWanted.TYPE,
          ProviderFact.AreaLoaded.TYPE,
          ProviderFact.RatingsLoaded.TYPE,
          ProviderFact.ProviderSilenced.TYPE,
          ProviderFact.RestaurantFound.TYPE,
          ProviderFact.PostcodeResolved.TYPE);

  public static final List<OperationKind> WANTED =
      List.of(
          ProviderFact.AreaWanted.KIND,
          ProviderFact.PostcodeWanted.KIND,
          ProviderFact.RatingsWanted.KIND);

  private ProviderOperations() {}
}
