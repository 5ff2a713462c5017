package grapevine.frontend.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The host names and addresses that a certificate is for, in lower case. */
record CertificateNames(List<String> names) {
  /** The kinds of alternative names that clients compare: DNS name and IP address (RFC 5280). */
  private static final Set<Integer> HOSTS = Set.of(2, 7);

  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=([^,]+)");

  /** The common name counts only without alternative names (RFC 2818). */
  static CertificateNames of(X509Certificate certificate) {
    List<String> names = alternativeNames(certificate);
    if (names.isEmpty()) {
      String subject = certificate.getSubjectX500Principal().getName();
      names = COMMON_NAME.matcher(subject).results().map(found -> found.group(1)).toList();
    }
    return new CertificateNames(names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList());
  }

  private static List<String> alternativeNames(X509Certificate certificate) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(entry -> entry.get(0) instanceof Integer kind && HOSTS.contains(kind))
          .map(entry -> entry.get(1).toString())
          .toList();
    } catch (CertificateParsingException e) {
      return List.of(); // Clients cannot read them either.
    }
  }

  /** Those of these names that the other certificate is not for. */
  List<String> missingIn(CertificateNames other) {
    return names.stream().filter(name -> !other.covers(name)).toList();
  }

  /** A wildcard stands for exactly one label. */
  private boolean covers(String name) {
    int dot = name.indexOf('.');
    return names.contains(name) || (dot > 0 && names.contains("*" + name.substring(dot)));
  }
}
