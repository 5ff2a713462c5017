package grapevine.serve.https;

import grapevine.common.upkeep.CertificateRenewal.Lifetime;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import okhttp3.tls.Certificates;

/** The certificate of one host name, followed by those of its issuers, and its private EC key. */
public record SiteCertificate(PrivateKey key, List<X509Certificate> chain) {
  private static final String KEY_BEGIN = "-----BEGIN PRIVATE KEY-----\n";
  private static final String KEY_END = "\n-----END PRIVATE KEY-----\n";
  private static final int PEM_LINE_LENGTH = 64;

  public SiteCertificate {
    chain = List.copyOf(chain);
  }

  /** Reads what {@link #pem} wrote. */
  static SiteCertificate parse(String pem) throws GeneralSecurityException {
    int end = pem.indexOf(KEY_END);
    if (!pem.startsWith(KEY_BEGIN) || end < KEY_BEGIN.length()) {
      throw new GeneralSecurityException("it has no private key");
    }
    byte[] rest = pem.substring(end + KEY_END.length()).getBytes(StandardCharsets.US_ASCII);
    List<X509Certificate> chain =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(rest))
            .stream()
            .map(X509Certificate.class::cast)
            .toList();
    if (chain.isEmpty()) {
      throw new GeneralSecurityException("it has no certificate");
    }
    try {
      byte[] key = Base64.getMimeDecoder().decode(pem.substring(KEY_BEGIN.length(), end));
      return new SiteCertificate(
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)), chain);
    } catch (IllegalArgumentException e) {
      throw new GeneralSecurityException("its private key is damaged", e);
    }
  }

  /** Key and chain are one text, so that a crash cannot leave a key beside another certificate. */
  String pem() {
    Base64.Encoder lines = Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'});
    return KEY_BEGIN
        + lines.encodeToString(key.getEncoded())
        + KEY_END
        + chain.stream().map(Certificates::certificatePem).collect(Collectors.joining());
  }

  Instant end() {
    return chain.get(0).getNotAfter().toInstant();
  }

  Lifetime lifetime() {
    return new Lifetime(
        chain.get(0).getNotBefore().toInstant().toEpochMilli(), end().toEpochMilli());
  }

  @Override
  public String toString() {
    return "certificate valid until " + end();
  }
}
