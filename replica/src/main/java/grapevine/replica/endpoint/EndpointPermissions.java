package grapevine.replica.endpoint;

import grapevine.common.link.LinkClient;
import grapevine.common.machine.DateStatus;
import grapevine.common.machine.OfficeCall;
import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.photo.PhotoBlob;
import grapevine.common.security.ClusterKey;
import grapevine.common.tls.CertificateIssuer;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ProcessIdentity;
import grapevine.common.tls.ProcessIdentity.Role;
import grapevine.ordering.connections.ConnectionOptions;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.places.AddressLookup;
import grapevine.replica.member.MemberClient;
import grapevine.replica.process.HttpProblemDetails;
import grapevine.replica.repair.OperationRepairSource;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/**
 * Decides which callers may use which paths on the replica manager's port. Processes present a
 * certificate, and may do only what their role needs. Operators authenticate with a bearer token
 * that proves they have the cluster key.
 */
public record EndpointPermissions(ClusterKey key, ClusterTls tls) {
  private static final Set<String> OF_EVERYBODY =
      Set.of("/healthz", CertificateIssuer.PATH, MachineEndpoint.JOIN);
  private static final Set<String> OF_REPLICA_MANAGERS =
      Set.of(LinkClient.PATH, SnapshotEndpoint.PATH, MemberClient.MEMBERS, MemberClient.JOIN);
  private static final Set<String> OF_FRONT_ENDS =
      Set.of(
          LinkClient.PATH,
          "/status",
          "/readyz",
          "/admin/status",
          ProcessMetrics.PATH,
          HttpEndpoint.PROVIDERS,
          ConnectionOptions.PATH,
          StripeChange.PATH,
          AddressLookup.PATH,
          OfficeCall.PATH,
          DateStatus.PATH,
          LiveViewEndpoint.CHAOS,
          LiveViewEndpoint.STEPS);

  /** Whom the caller's certificate names; empty if the connection is not encrypted. */
  Optional<ProcessIdentity> identity(Request request) {
    X509Certificate[] shown = certificates(request);
    return shown == null ? Optional.empty() : tls.identify(shown);
  }

  /** The caller's certificates; empty if it shows none, null if the connection is not encrypted. */
  static X509Certificate[] certificates(Request request) {
    EndPoint.SslSessionData session =
        request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
    if (session == null) {
      return null;
    }
    X509Certificate[] shown = session.peerCertificates();
    return shown == null ? new X509Certificate[0] : shown;
  }

  /** Why the caller may not call this path; empty if it may. */
  Optional<HttpProblemDetails> refusal(Request request, String path) {
    if (OF_EVERYBODY.contains(path)) {
      return Optional.empty();
    }
    Optional<ProcessIdentity> caller = identity(request);
    if (caller.isPresent()) {
      return mayCall(caller.get().role(), path)
          ? Optional.empty()
          : Optional.of(
              HttpProblemDetails.of(
                  403, "NOT_ALLOWED", "this request is not permitted for " + caller.get()));
    }
    String shown = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    boolean isAllowed =
        path.equals(ProcessMetrics.PATH)
            ? key.isMetricsAuthorization(shown)
            : key.isLinkAuthorization(shown);
    return isAllowed
        ? Optional.empty()
        : Optional.of(
            HttpProblemDetails.of(
                401, "UNAUTHORIZED", "send the cluster's credential as a bearer token"));
  }

  /** Whether the cluster's credential is no longer enough to open a link. */
  boolean areLinksEncrypted() {
    return tls.isUsed();
  }

  private static boolean mayCall(Role role, String path) {
    return switch (role) {
      case OPERATOR -> !path.equals(LinkClient.PATH);
      case REPLICA_MANAGER ->
          OF_REPLICA_MANAGERS.contains(path)
              || path.startsWith(OperationRepairSource.PATH)
              || path.startsWith(PhotoBlob.PATH);
      case FRONT_END ->
          OF_FRONT_ENDS.contains(path)
              || path.startsWith(LiveViewEndpoint.CALLS)
              || isOnePhoto(path);
    };
  }

  /** A front end has no use for the list of all photos. */
  private static boolean isOnePhoto(String path) {
    return path.startsWith(PhotoBlob.PATH) && !path.equals(PhotoBlob.PATH);
  }
}
