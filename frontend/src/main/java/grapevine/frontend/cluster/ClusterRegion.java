package grapevine.frontend.cluster;

import grapevine.common.Json;
import grapevine.common.region.Region;
import grapevine.ordering.Answer;
import grapevine.ordering.cluster.Settings;
import grapevine.protocol.FrontEndEffect;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster's region, as far as this front end knows. A fixed region is kept, so it costs no
 * query and is known while no replica manager can be reached. Only during the set-up of a new
 * cluster does each request ask again. Thread-safe.
 */
public final class ClusterRegion {
  static final Payload QUERY = Payload.of(Json.bytes(new Settings.GetSettings()));

  private final FrontEndLoop loop;
  private volatile Region fixed;

  /** The last answer of a cluster that may still choose. Null if the last query failed. */
  private volatile Region provisional;

  ClusterRegion(FrontEndLoop loop) {
    this.loop = loop;
  }

  /** Empty if the cluster has not answered. A guess could show amounts in the wrong currency. */
  public Optional<Region> known() {
    Region region = fixed;
    return Optional.ofNullable(region == null ? provisional : region);
  }

  public boolean isFixed() {
    return fixed != null;
  }

  /** Gives the cluster's answer or refusal, after {@link #known} has learnt from it. */
  public CompletableFuture<FrontEndEffect.Completion> ask(Optional<Token> token) {
    return loop.query(token, QUERY)
        .thenApply(
            completion -> {
              learn(completion);
              loop.recentSettings().learn(completion);
              return completion;
            });
  }

  private void learn(Settings settings) {
    if (Boolean.FALSE.equals(settings.needsRegion())) {
      fixed = settings.region();
    } else {
      provisional = settings.region();
    }
  }

  private void learn(FrontEndEffect.Completion completion) {
    if (completion instanceof FrontEndEffect.Answered answered
        && Answer.in(answered.answer()) instanceof Settings.FoundSettings found) {
      learn(found.settings());
    } else {
      provisional = null;
    }
  }
}
