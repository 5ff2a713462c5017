package grapevine.ordering.cluster;

import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import java.util.Objects;

/**
 * How the cluster does business: what operators have chosen, and the defaults for the rest.
 *
 * @param openToCouriers whether couriers who have signed up work without an approval
 * @param postcodeLookups whether postcodes are sent to an outside provider
 * @param needsSetUp whether the cluster is new and has no operator yet
 */
public record Settings(
    Business business,
    ServiceFee serviceFee,
    boolean openToCouriers,
    boolean postcodeLookups,
    boolean demo,
    boolean needsSetUp) {

  public enum Business {
    ONE_RESTAURANT,
    MARKETPLACE
  }

  /** Needs feature level 6. */
  public record GetSettings() implements Query<FoundSettings> {}

  public record FoundSettings(Settings settings) implements Answer {}

  public static Settings of(SettingsFact fact, boolean isDemo) {
    ChangeSettings chosen = fact.chosen();
    ServiceFee usual = fact.beganEmpty() && !isDemo ? ServiceFee.NONE : ServiceFee.FIRST;
    return new Settings(
        Objects.requireNonNullElse(chosen.business(), Business.MARKETPLACE),
        Objects.requireNonNullElse(chosen.serviceFee(), usual),
        Objects.requireNonNullElse(chosen.openToCouriers(), isDemo),
        Objects.requireNonNullElse(chosen.postcodeLookups(), false),
        isDemo,
        fact.beganEmpty() && !fact.hasOperator());
  }
}
