package grapevine.replica.endpoint;

import grapevine.common.Json;
import grapevine.common.machine.DateStatus;
import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.photo.PhotoBlob;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.tls.CertificateIssuer;
import grapevine.common.tls.ProcessIdentity;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.places.AddressLookup;
import grapevine.protocol.ReplicaStatus;
import grapevine.replica.link.IncomingLinks;
import grapevine.replica.link.IncomingSocket;
import grapevine.replica.process.HttpProblemDetails;
import grapevine.replica.repair.OperationRepairSource;
import grapevine.replica.status.ReportedStatusResolver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;

/**
 * Serves the replica manager's port: links, status pages and the operator's instructions. {@link
 * EndpointPermissions} authorizes each request. A link that is not allowed is refused before the
 * connection is upgraded to a WebSocket.
 */
public record HttpEndpoint(
    EndpointPermissions rights,
    ClusterFeatureLevel level,
    ServerWebSocketContainer container,
    IncomingLinks connections,
    LinkMessageDispatcher traffic,
    ReportedStatusResolver reported,
    Supplier<ReplicaStatusResponse> statusPage,
    Supplier<ExternalApiStatusResponse> providersPage,
    ProcessMetrics metrics,
    SnapshotEndpoint snapshots,
    Supplier<Optional<byte[]>> erasureList,
    PhotoEndpoint photos,
    OperationRepairSource operations,
    MemberEndpoint members,
    ConnectionEndpoint outside,
    CertificateEndpoint certificates,
    MachineEndpoint machine,
    DateEndpoint date,
    LiveViewEndpoint liveView) {
  static final String PROVIDERS = "/providers";
  private static final Map<String, String> METHODS =
      Map.ofEntries(
          Map.entry("/healthz", "GET"),
          Map.entry("/readyz", "GET"),
          Map.entry("/status", "GET"),
          Map.entry(ProcessMetrics.PATH, "GET"),
          Map.entry(PROVIDERS, "GET"),
          Map.entry("/admin/status", "PUT"),
          Map.entry(LiveViewEndpoint.CHAOS, "PUT"),
          Map.entry("/internal/link", "GET"),
          Map.entry(ConnectionOptions.PATH, "GET"),
          Map.entry(StripeChange.PATH, "PUT"),
          Map.entry(AddressLookup.PATH, "POST"),
          Map.entry(SnapshotEndpoint.PATH, "GET"),
          Map.entry(ErasureList.PATH, "GET"),
          Map.entry(CertificateIssuer.PATH, "POST"),
          Map.entry(LiveViewEndpoint.STEPS, "GET"));

  private enum StatusOverride {
    ACTIVE,
    OVERLOADED,
    OFFLINE,
    AUTO
  }

  private record StatusRequest(StatusOverride status) {}

  private record Readiness(boolean ready) {}

  public Handler asHandler() {
    return new Handler.Abstract() {
      @Override
      public boolean handle(Request request, Response response, Callback callback)
          throws IOException {
        answer(new HttpExchange(request, response, callback));
        return true;
      }
    };
  }

  private void answer(HttpExchange exchange) throws IOException {
    Request request = exchange.request();
    String path = Request.getPathInContext(request);
    String method = methodOf(path, request.getMethod());
    Optional<HttpProblemDetails> refusal = rights.refusal(request, path);
    if (refusal.isPresent()) {
      if (refusal.get().status() == 401) {
        exchange.header(HttpHeader.WWW_AUTHENTICATE, "Bearer");
      }
      refusal.get().write(exchange.response(), exchange.callback());
    } else if (method == null) {
      exchange.refuse(404, "NOT_FOUND", "unknown path; see /status, /metrics and /healthz");
    } else if (!method.equals(request.getMethod())) {
      exchange.header(HttpHeader.ALLOW, method);
      exchange.refuse(405, "METHOD_NOT_ALLOWED", "use " + method);
    } else {
      serve(path, exchange);
    }
  }

  private static String methodOf(String path, String asked) {
    if (path.startsWith(PhotoBlob.PATH) || path.equals(DateStatus.PATH)) {
      return asked.equals("PUT") ? "PUT" : "GET";
    }
    if (path.startsWith(OperationRepairSource.PATH) || path.startsWith(LiveViewEndpoint.CALLS)) {
      return "GET";
    }
    if (path.startsWith(MachineEndpoint.PREFIX)) {
      return "POST";
    }
    return METHODS.getOrDefault(path, MemberEndpoint.METHODS.get(path));
  }

  private void serve(String path, HttpExchange exchange) throws IOException {
    if (path.startsWith(PhotoBlob.PATH)) {
      photos.serve(path, exchange);
      return;
    }
    if (path.startsWith(OperationRepairSource.PATH)) {
      operation(path, exchange);
      return;
    }
    if (path.startsWith(LiveViewEndpoint.CALLS)) {
      liveView.find(path, exchange);
      return;
    }
    if (path.startsWith(MachineEndpoint.PREFIX)) {
      exchange.readJson(body -> machine.serve(path, body, exchange));
      return;
    }
    if (MemberEndpoint.METHODS.containsKey(path)) {
      members.serve(path, rights.identity(exchange.request()), exchange);
      return;
    }
    switch (path) {
      case "/internal/link" -> link(exchange);
      case SnapshotEndpoint.PATH -> snapshots.serve(exchange);
      case ErasureList.PATH -> erasures(exchange);
      case DateStatus.PATH -> date.serve(exchange);
      case "/admin/status" -> exchange.readJson(body -> order(body, exchange));
      case LiveViewEndpoint.CHAOS -> exchange.readJson(body -> liveView.order(body, exchange));
      case CertificateIssuer.PATH -> exchange.readJson(body -> certificates.serve(body, exchange));
      case ConnectionOptions.PATH -> exchange.give(outside.options());
      case StripeChange.PATH -> exchange.readJson(body -> outside.change(body, exchange));
      case AddressLookup.PATH -> exchange.readJson(body -> outside.locate(body, exchange));
      case "/status" -> {
        liveView.watch(); // the live view asks for this page every second
        exchange.give(statusPage.get());
      }
      case LiveViewEndpoint.STEPS -> liveView.steps(exchange);
      case PROVIDERS -> exchange.give(providersPage.get());
      case ProcessMetrics.PATH -> exchange.give(ProcessMetrics.CONTENT_TYPE, metrics.scrape());
      case "/readyz" -> ready(exchange);
      default -> exchange.give(Map.of("alive", true));
    }
  }

  private void operation(String path, HttpExchange exchange) {
    Optional<byte[]> found = OperationRepairSource.callIdOf(path).flatMap(operations::find);
    if (found.isPresent()) {
      exchange.give("application/octet-stream", found.get());
    } else {
      exchange.refuse(
          404, "OPERATION_UNKNOWN", "this replica manager has not executed that operation");
    }
  }

  private void erasures(HttpExchange exchange) {
    erasureList
        .get()
        .ifPresentOrElse(
            text -> exchange.give("text/plain", text),
            () ->
                exchange.refuse(503, "NOT_READY", "the erasure list is still loading: try again"));
  }

  private void link(HttpExchange exchange) {
    Request request = exchange.request();
    if (!connections.hasRoom()) {
      exchange.header(HttpHeader.RETRY_AFTER, 1);
      exchange.refuse(503, "TOO_MANY_LINKS", "too many links are open; try again later");
      return;
    }
    int levelThere = FeatureLevel.parse(request.getHeaders().get(FeatureLevel.HEADER));
    if (!level.admits(levelThere)) { // R26
      exchange.refuse(409, "RELEASE_TOO_OLD", level.refusal(levelThere));
      return;
    }
    Optional<ProcessIdentity> identity = rights.identity(request);
    if (identity.isEmpty() && rights.areLinksEncrypted()) {
      exchange.refuse(
          403, "ENCRYPTION_REQUIRED", "open the link with TLS and this process's certificate");
      return;
    }
    boolean isTaken =
        container.upgrade(
            (upgrade, accepted, ignored) -> {
              accepted.getHeaders().put(FeatureLevel.HEADER, Integer.toString(level.known()));
              // Compression costs more than the network between replica managers does.
              accepted.setExtensions(List.of());
              return new IncomingSocket(connections, traffic, levelThere, identity);
            },
            request,
            exchange.response(),
            exchange.callback());
    if (!isTaken) {
      exchange.header(HttpHeader.UPGRADE, "websocket");
      exchange.refuse(426, "UPGRADE_REQUIRED", "a link must be opened as a WebSocket");
    }
  }

  private void order(byte[] body, HttpExchange exchange) {
    StatusOverride ordered = Json.read(body, StatusRequest.class).status();
    if (ordered == null) {
      exchange.refuse(400, "FIELD_INVALID", "give a status: ACTIVE, OVERLOADED, OFFLINE or AUTO");
      return;
    }
    reported.order(
        ordered == StatusOverride.AUTO
            ? Optional.empty()
            : Optional.of(ReplicaStatus.valueOf(ordered.name())));
    exchange.give(statusPage.get());
  }

  private void ready(HttpExchange exchange) {
    ReplicaStatusResponse page = statusPage.get();
    if (page.starting() || page.status() == ReplicaStatus.OFFLINE) {
      String why = page.starting() ? "it has not heard from its peers yet" : "it is OFFLINE";
      exchange.refuse(503, "NOT_READY", "this replica manager cannot answer calls: " + why);
    } else {
      exchange.give(new Readiness(true));
    }
  }
}
