package grapevine.ordering.access;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.MapServices;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.connections.SetSafeguards;
import grapevine.ordering.connections.SetStripeConnection;
import org.jspecify.annotations.NullMarked;

/**
 * Clears the settings of a backup that were replaced later. A restore cannot know whether a thief
 * chose the old value or the new one, so it keeps neither, and the operator enters the right one.
 */
@NullMarked
final class RemovedSettings {
  private RemovedSettings() {}

  static ForcedResult clearStripeKey(ForcedState state) {
    Connections inBackup = Connections.in(state);
    return new SetStripeConnection(inBackup.stripeRevision(), null, inBackup.stripe() != null)
        .decide(state);
  }

  static ForcedResult clearPingUrl(ForcedState state) {
    Safeguards inBackup = Connections.in(state).safeguardsOrNone();
    return new SetSafeguards(inBackup.withPingUrl(null)).decide(state);
  }

  static ForcedResult clearPublicUrl(ForcedState state) {
    return new ChangeSettings(null, null, null, null, null, "", null, null).decide(state);
  }

  static ForcedResult clearMapServices(ForcedState state) {
    return new ChangeSettings(null, null, null, null, null, null, null, null, null, MapServices.OFF)
        .decide(state);
  }

  static ForcedResult closeDeliveries(ForcedState state) {
    return new ChangeSettings(null, null, false, null).decide(state);
  }
}
