package grapevine.common.tls;

import grapevine.common.HostPort;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.security.ProcessCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import okhttp3.tls.HeldCertificate;

/**
 * Asks a replica manager to sign the certificate of this process. The call blocks until the
 * response arrives.
 */
public final class CertificateClient {
  private static final int CONNECT_MILLIS = 3_000;
  private static final int ANSWER_MILLIS = 10_000;
  private static final int ANSWER_BYTES_MAX = 64 << 10;

  /** The replica manager has refused. The message says why. */
  public static final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    Refused(String message) {
      super(message);
    }
  }

  private CertificateClient() {}

  /**
   * The first key of a process.
   *
   * @param code of its invitation
   */
  public static ProcessCredentials first(HostPort replicaManager, String code) throws IOException {
    String fingerprint = Invitation.parse(code).fingerprint();
    return ask(
        replicaManager, ClusterTls.context(null, new InvitationTrustManager(fingerprint)), code);
  }

  /** The next key of a process that has shown the one before. */
  static ProcessCredentials next(HostPort replicaManager, ClusterTls tls) throws IOException {
    return ask(replicaManager, tls.context(), null);
  }

  private static ProcessCredentials ask(HostPort replicaManager, SSLContext context, String code)
      throws IOException {
    HeldCertificate pair = new HeldCertificate.Builder().ecdsa256().build();
    String publicKey = Base64.getEncoder().encodeToString(pair.keyPair().getPublic().getEncoded());
    HttpsURLConnection connection =
        (HttpsURLConnection)
            replicaManager
                .uri("https", CertificateIssuer.PATH)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    try {
      connection.setSSLSocketFactory(context.getSocketFactory());
      connection.setConnectTimeout(CONNECT_MILLIS);
      connection.setReadTimeout(ANSWER_MILLIS);
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setDoOutput(true);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(Json.bytes(new CertificateIssuer.Request(code, publicKey)));
      }
      int status = connection.getResponseCode();
      try (InputStream in =
          status == HttpsURLConnection.HTTP_OK
              ? connection.getInputStream()
              : connection.getErrorStream()) {
        byte[] answer = in == null ? new byte[0] : in.readNBytes(ANSWER_BYTES_MAX);
        if (status == HttpsURLConnection.HTTP_OK) {
          return Json.read(answer, ProcessCredentials.class).with(pair.privateKeyPkcs8Pem());
        }
        String detail = Json.mapper().readTree(answer).path("detail").asText();
        throw new Refused(
            detail.isEmpty() ? "the replica manager answered with status " + status : detail);
      }
    } catch (InvalidJsonException e) {
      throw new IOException("the replica manager sent an invalid response: " + e.getMessage(), e);
    } finally {
      connection.disconnect();
    }
  }

  /** Knows the replica managers by the fingerprint in the invitation. */
  private static final class InvitationTrustManager extends ServerTrustManager {
    private final String fingerprint;

    InvitationTrustManager(String fingerprint) {
      this.fingerprint = fingerprint;
    }

    @Override
    void requireServer(X509Certificate[] chain, String host, int port) throws CertificateException {
      if (chain == null
          || chain.length < 2
          || !Invitation.fingerprint(chain[1].getPublicKey()).equals(fingerprint)) {
        throw new CertificateException(
            "the server does not belong to the cluster that issued this invitation");
      }
      CertificateAuthority authority = CertificateAuthority.of(chain[1]);
      new ClusterTrustManager(authority, System::currentTimeMillis, address -> null, process -> 0)
          .requireServer(chain, host, port);
    }
  }
}
