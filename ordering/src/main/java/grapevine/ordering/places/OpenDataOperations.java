package grapevine.ordering.places;

import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import java.util.List;

/** Lists the operation types of the package {@code places}. */
public final class OpenDataOperations {
  public static final List<OperationType> TYPES =
      List.of(
          OpenDataUpdate.AreaRequested.TYPE,
          OpenDataUpdate.RatingsRequested.TYPE,
          OpenDataUpdate.PostcodeRequested.TYPE,
          OpenDataUpdate.AreaLoaded.TYPE,
          OpenDataUpdate.RatingsLoaded.TYPE,
          OpenDataUpdate.ProviderRateLimited.TYPE,
          OpenDataUpdate.RestaurantFound.TYPE,
          OpenDataUpdate.PostcodeResolved.TYPE);

  public static final List<OperationKind> WANTED =
      List.of(
          OpenDataUpdate.AreaRequested.KIND,
          OpenDataUpdate.PostcodeRequested.KIND,
          OpenDataUpdate.RatingsRequested.KIND);

  private OpenDataOperations() {}
}
