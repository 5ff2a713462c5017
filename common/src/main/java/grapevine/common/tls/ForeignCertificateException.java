package grapevine.common.tls;

import java.security.cert.CertificateException;

/** A certificate was not signed by the authority of this cluster. */
public final class ForeignCertificateException extends CertificateException {
  private static final long serialVersionUID = 1;

  ForeignCertificateException(Throwable cause) {
    super("the other process belongs to a different cluster: is this the cluster's key?", cause);
  }

  /** Whether this is why a connection has failed. */
  public static boolean isIn(Throwable failure) {
    Throwable each = failure;
    while (each != null && !(each instanceof ForeignCertificateException)) {
      each = each.getCause();
    }
    return each != null;
  }
}
