package grapevine.frontend.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;

/**
 * Finds the endpoint for a request's method and path. Each endpoint is bound to an operationId of
 * the API contract, which defines the method and the path. Only GET requests and file uploads may
 * have query parameters.
 */
public final class Router {
  private static final String GET = "GET";
  private static final String HEAD = "HEAD";
  private static final String POST = "POST";
  private static final String PUT = "PUT";

  /** In place of a body's limit: the endpoint reads the body itself. */
  static final int UPLOAD = -1;

  private final RequestMetrics requests;
  private final Predicate<ApiRequest> isOfStaff;
  private final Map<String, OpenApiRoute> unbound;
  private final List<Route> routes = new ArrayList<>();

  /**
   * @param contract the routes by their operationId
   */
  public Router(RequestMetrics requests, Map<String, OpenApiRoute> contract) {
    this(requests, contract, request -> false);
  }

  /**
   * @param isOfStaff must not wait for the cluster, because it runs before a request is admitted
   */
  public Router(
      RequestMetrics requests,
      Map<String, OpenApiRoute> contract,
      Predicate<ApiRequest> isOfStaff) {
    this.isOfStaff = isOfStaff;
    this.requests = requests;
    this.unbound = new TreeMap<>(contract);
  }

  /** The endpoint that was found, and the segments that matched the names in braces. */
  record Match(
      Endpoint endpoint,
      List<String> captures,
      OpenApiRoute declared,
      int bodyBytesMax,
      boolean isOpen,
      Priority priority,
      RequestMetrics.Route meters) {}

  /** The counter reads the menu and asks for quotes as customers do, but it is not browsing. */
  Priority priorityOf(Match match, ApiRequest request) {
    return match.priority == Priority.UNDER_WAY || isOfStaff.test(request)
        ? Priority.UNDER_WAY
        : match.priority;
  }

  private record Route(
      String path, List<String> segments, Map<String, MethodHandler> methods, boolean isOpen) {}

  /**
   * @param bodyBytesMax 0 if the request has no body
   */
  private record MethodHandler(
      Endpoint endpoint,
      OpenApiRoute declared,
      Priority priority,
      RequestMetrics.Route meters,
      boolean isStream,
      int bodyBytesMax) {}

  /**
   * @param parameters the query parameters that the endpoint knows; any other is refused
   */
  public Router bind(String operationId, Endpoint endpoint, String... parameters) {
    String method = unboundRoute(operationId).method();
    int bodyBytesMax = method.equals(POST) || method.equals(PUT) ? BodyReader.BYTES_MAX : 0;
    return add(operationId, knowing(endpoint, parameters), false, false, bodyBytesMax);
  }

  /** A GET that this front end answers alone, so it is never refused because of overload. */
  public Router bindOpen(String operationId, Endpoint endpoint) {
    return add(operationId, endpoint, true, false, 0);
  }

  /** A GET that ignores all query parameters, because other sites add theirs to links. */
  public Router bindPage(String operationId, Endpoint endpoint) {
    return add(operationId, endpoint, false, false, 0);
  }

  /** A GET whose answer is an event stream. It has no HEAD. */
  public Router bindStream(String operationId, Endpoint endpoint, String... parameters) {
    return add(operationId, knowing(endpoint, parameters), false, true, 0);
  }

  /** An event stream that is never refused because of overload. */
  public Router bindOpenStream(String operationId, Endpoint endpoint) {
    return add(operationId, endpoint, true, true, 0);
  }

  /**
   * A POST or PUT whose body is large, such as a file, of up to so many bytes. It may have query
   * parameters.
   */
  public Router bindFile(
      String operationId, int bytesMax, Endpoint endpoint, String... parameters) {
    return add(operationId, knowing(endpoint, parameters), false, false, bytesMax);
  }

  /** A POST with a large body, which the endpoint reads after it has checked permissions. */
  public Router bindUpload(String operationId, Endpoint endpoint, String... parameters) {
    return add(operationId, knowing(endpoint, parameters), false, false, UPLOAD);
  }

  /** Throws if an operation of the contract has no endpoint. */
  public void requireAllBound() {
    if (!unbound.isEmpty()) {
      throw new IllegalStateException("no endpoint is bound to the operations " + unbound.keySet());
    }
  }

  /**
   * @param segments the decoded segments of the path
   */
  Match match(String method, List<String> segments) {
    for (Route route : routes) {
      List<String> captures = capture(route.segments, segments);
      if (captures != null) {
        MethodHandler served = route.methods.get(method.equals(HEAD) ? GET : method);
        if (served == null || (served.isStream && method.equals(HEAD))) {
          throw methodRefused(route);
        }
        return new Match(
            served.endpoint,
            captures,
            served.declared,
            served.bodyBytesMax,
            route.isOpen,
            served.priority,
            served.meters);
      }
    }
    throw ProblemCode.NOT_FOUND.refused();
  }

  /** The meters for requests that match no route. */
  RequestMetrics.Route unmatched() {
    return requests.unmatched();
  }

  private static Endpoint knowing(Endpoint endpoint, String... parameters) {
    List<String> known = List.of(parameters);
    return request -> {
      request.parameters().requireOnly(known);
      return endpoint.answer(request);
    };
  }

  private OpenApiRoute unboundRoute(String operationId) {
    OpenApiRoute route = unbound.get(operationId);
    if (route == null) {
      throw new IllegalStateException(
          "the operation " + operationId + " is not in the contract, or is bound twice");
    }
    return route;
  }

  private Router add(
      String operationId, Endpoint endpoint, boolean isOpen, boolean isStream, int bodyBytesMax) {
    OpenApiRoute declared = unboundRoute(operationId);
    unbound.remove(operationId);
    MethodHandler served =
        new MethodHandler(
            endpoint,
            declared,
            Priority.of(operationId),
            requests.route(declared),
            isStream,
            bodyBytesMax);
    for (Route route : routes) {
      if (route.path.equals(declared.path())) {
        route.methods.put(declared.method(), served);
        return this;
      }
    }
    List<String> segments = List.of(declared.path().substring(1).split("/", -1));
    routes.add(
        new Route(
            declared.path(), segments, new TreeMap<>(Map.of(declared.method(), served)), isOpen));
    return this;
  }

  private static List<String> capture(List<String> pattern, List<String> segments) {
    if (pattern.size() != segments.size()) {
      return null;
    }
    List<String> captures = new ArrayList<>();
    for (int i = 0; i < pattern.size(); i++) {
      if (pattern.get(i).startsWith("{")) {
        captures.add(segments.get(i));
      } else if (!pattern.get(i).equals(segments.get(i))) {
        return null;
      }
    }
    return captures;
  }

  private static RequestRefused methodRefused(Route route) {
    TreeSet<String> allowed = new TreeSet<>(route.methods.keySet());
    if (allowed.contains(GET) && !route.methods.get(GET).isStream) {
      allowed.add(HEAD);
    }
    HttpField allow = new HttpField(HttpHeader.ALLOW, String.join(", ", allowed));
    return Problem.of(ProblemCode.METHOD_NOT_ALLOWED).withHeader(allow).refused();
  }
}
