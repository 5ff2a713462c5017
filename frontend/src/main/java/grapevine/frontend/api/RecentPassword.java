package grapevine.frontend.api;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RouteRules;
import grapevine.ordering.accounts.Session;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Enforces the contract's {@code x-recent-password}, so that an open browser or a copied session is
 * not enough to give access or to redirect money, mail or data. {@link ClusterEndpointWrapper}
 * calls it before any endpoint runs.
 *
 * <p>It looks only at the request, and never compares a value with the stored one: that could
 * change before the update is made.
 */
@NullMarked
final class RecentPassword {
  private static final long RECENT_MILLIS = Duration.ofMinutes(10).toMillis();

  private RecentPassword() {}

  static void require(ApiCallContext call, Session session, OperatorPermissions operators) {
    if (!isRecent(session, call.nowMillis())
        && isNeededBy(call.request())
        && !operators.hasRightCredential(call.request())) {
      CallerPermissions.requirePerson(call);
      throw ProblemCode.PASSWORD_REQUIRED.refused();
    }
  }

  /** A time far in the future comes from a wrong clock, and must not count until it is reached. */
  private static boolean isRecent(Session session, long nowMillis) {
    Long authenticatedAt = session.authenticatedAtMillis();
    return authenticatedAt != null && Math.abs(nowMillis - authenticatedAt) < RECENT_MILLIS;
  }

  static boolean isNeededBy(ApiRequest request) {
    RouteRules rules = request.route().rules();
    return rules.alwaysNeedsPassword()
        || rules.sensitiveFields().stream()
            .anyMatch(
                field ->
                    sentValue(request, field.name())
                        .filter(value -> !value.equals(field.harmlessValue()))
                        .isPresent());
  }

  /** Parses the body as the endpoint does, so that both see the same fields. */
  private static Optional<String> sentValue(ApiRequest request, String name) {
    if (request.route().method().equals("GET")) {
      return request.parameters().sent(name);
    }
    return request.body().length == 0
        ? Optional.empty()
        : Optional.ofNullable(JsonBody.read(request, JsonNode.class).get(name))
            .filter(value -> !value.isNull())
            .map(JsonNode::asText);
  }
}
