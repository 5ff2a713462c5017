package grapevine.replica.endpoint;

import grapevine.common.Json;
import grapevine.common.JsonRefused;
import grapevine.common.tls.CertificateIssuer;
import grapevine.common.tls.ClusterTls;
import grapevine.replica.process.Problem;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Gives invited processes their certificates. Everybody may ask, because the invitation, or the
 * certificate before, shows who it is.
 */
public final class CertificateEndpoint {
  private final CertificateIssuer admin;
  private final ClusterTls tls;

  public CertificateEndpoint(CertificateIssuer admin, ClusterTls tls) {
    this.admin = admin;
    this.tls = tls;
  }

  /**
   * @param shown the caller's certificates; empty if it shows none, null without encryption
   */
  void serve(byte[] body, X509Certificate[] shown, Response response, Callback callback) {
    if (shown == null) {
      refuse(
          403,
          "ENCRYPTION_REQUIRED",
          "ask with https, or others read the answer",
          response,
          callback);
    } else if (!admin.canSign()) {
      refuse(
          409,
          "ASK_ANOTHER",
          "this replica manager was invited itself: ask one that has the cluster key",
          response,
          callback);
    } else if (tls.level().agreed() < ClusterTls.INVITATION_LEVEL) {
      refuse(
          409,
          "RELEASE_TOO_OLD",
          "some processes still run a release that knows no invitations: restart them with this one",
          response,
          callback);
    } else {
      answer(body, shown, response, callback);
    }
  }

  private void answer(byte[] body, X509Certificate[] shown, Response response, Callback callback) {
    try {
      CertificateIssuer.Request asked = Json.read(body, CertificateIssuer.Request.class);
      byte[] answer = Json.bytes(admin.answer(asked, shown));
      response.setStatus(200);
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
      response.write(true, ByteBuffer.wrap(answer), callback);
    } catch (JsonRefused e) {
      refuse(400, e.code(), e.pointer() + " " + e.getMessage(), response, callback);
    } catch (CertificateException e) {
      refuse(403, "NOT_INVITED", e.getMessage(), response, callback);
    }
  }

  private static void refuse(
      int status, String code, String detail, Response response, Callback callback) {
    Problem.of(status, code, detail).write(response, callback);
  }
}
