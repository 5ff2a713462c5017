package grapevine.ordering.accounts;

import grapevine.ordering.Bounds;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Forced update: says whether a restaurant's managers need a second factor. While they do, a
 * manager without one has only a cook's rights there.
 */
@NullMarked
public record SetSecondFactorRule(String restaurantId, boolean requiredOfManagers)
    implements ForcedOperation {
  private record Stored(boolean requiredOfManagers) {}

  public SetSecondFactorRule {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
  }

  public static <E extends Exception> boolean isRequiredAt(String restaurantId, FactSource<E> facts)
      throws E {
    return facts
        .find(key(restaurantId), Stored.class)
        .filter(Stored::requiredOfManagers)
        .isPresent();
  }

  /** The restaurants where the account is a manager who needs a second factor. */
  public static <E extends Exception> SortedSet<String> restaurantsRequiring(
      AccountGrants account, FactSource<E> facts) throws E {
    SortedSet<String> restaurants = new TreeSet<>();
    for (Map.Entry<String, StaffRole> job : account.jobs().entrySet()) {
      if (job.getValue() == StaffRole.MANAGER && isRequiredAt(job.getKey(), facts)) {
        restaurants.add(job.getKey());
      }
    }
    return restaurants;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    state.keep(key(restaurantId), new Stored(requiredOfManagers));
    String remains = Boolean.toString(requiredOfManagers);
    new AccessRecorder(state)
        .recordRemoval(Removal.of(Removal.Kind.SECOND_FACTOR_RULE, restaurantId, null, remains));
    return ForcedResult.DONE;
  }

  private static String key(String restaurantId) {
    return ForcedStorageSchema.key("second-factor-rule", restaurantId);
  }
}
