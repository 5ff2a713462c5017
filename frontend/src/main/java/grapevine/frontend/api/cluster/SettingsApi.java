package grapevine.frontend.api.cluster;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorRights;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.cluster.Settings;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v1/settings}: how the cluster does business. Everybody reads them; operators change them.
 */
record SettingsApi(CallHandler calls, OperatorRights operators) {
  void addTo(Router router) {
    router
        .get("/v1/settings", calls.endpoint(SettingsApi::show))
        .put("/v1/settings", calls.firstRepeatableWrite(this::change));
  }

  /** Those that are left out stay as they are. */
  record Changes(
      Settings.Business business,
      ServiceFee serviceFee,
      Boolean openToCouriers,
      Boolean postcodeLookups) {}

  private static CompletableFuture<Reply> show(ClusterCall call) {
    return call.whenOn(FeatureLevel.SIXTH)
        .thenCompose(
            ready -> call.show(new Settings.GetSettings(), Settings.FoundSettings::settings));
  }

  private CompletableFuture<Reply> change(ClusterCall call) {
    operators.require(call);
    Changes body = call.body(Changes.class);
    return ForcedCall.decide(
            call,
            body,
            new ChangeSettings(
                body.business(), body.serviceFee(), body.openToCouriers(), body.postcodeLookups()))
        .thenCompose(done -> call.readBack(new Settings.GetSettings()))
        .thenApply(seen -> Reply.json(200, seen.answer().settings()));
  }
}
