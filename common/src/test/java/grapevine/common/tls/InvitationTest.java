package grapevine.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.security.ClusterKey;
import grapevine.common.security.ProcessCredentials;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import okhttp3.tls.Certificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvitationTest {
  private static final ClusterKey KEY = ClusterKey.of("the key of this cluster");
  private static final ProcessIdentity FE3 = ProcessIdentity.frontEnd("fe3");
  private static final long NOW = 1_800_000_000_000L;

  private final AtomicLong now = new AtomicLong(NOW);
  private final CertificateIssuer desk =
      new CertificateIssuer(KEY, ClusterTls.ofOperator(KEY), now::get);
  private final String publicKey =
      Base64.getEncoder()
          .encodeToString(
              new HeldCertificate.Builder().ecdsa256().build().keyPair().getPublic().getEncoded());

  /** Mail breaks long lines, and pasting adds blanks. */
  @Test
  void a_code_can_be_pasted_with_blanks_and_line_breaks() throws Exception {
    String code = Invitation.code(KEY, FE3, Duration.ofHours(1), NOW);
    String pasted = "\u00a0 " + code.substring(0, 40) + "\r\n  " + code.substring(40) + "\u200b\n";
    assertThat(Invitation.parse(pasted)).isEqualTo(Invitation.parse(code));
    assertThat(identity(answer(pasted))).isEqualTo(FE3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "fe3", "AAAA", "not/a+code==", "****"})
  void what_is_no_code_is_refused(String typed) {
    assertThatThrownBy(() -> answer(typed))
        .isInstanceOf(CertificateException.class)
        .hasMessageContaining("not a complete invitation code");
  }

  @Test
  void every_changed_character_is_noticed() {
    String code = Invitation.code(KEY, FE3, Duration.ofHours(1), NOW);
    for (int i = 0; i < code.length() - 1; i++) {
      char other = code.charAt(i) == 'A' ? 'B' : 'A';
      String changed = code.substring(0, i) + other + code.substring(i + 1);
      assertThatThrownBy(() -> answer(changed)).isInstanceOf(CertificateException.class);
    }
  }

  @Test
  void the_key_of_one_process_invites_nobody() throws Exception {
    ClusterKey part = ClusterKey.of(answer(Invitation.code(KEY, FE3, Duration.ofHours(1), NOW)));
    assertThatThrownBy(() -> Invitation.code(part, FE3, Duration.ofHours(1), NOW))
        .hasMessageContaining("the full cluster key is required");
  }

  /** The time of the invitation stays, so that a retired process cannot renew itself. */
  @Test
  void a_certificate_is_renewed_with_the_one_before_until_that_has_expired() throws Exception {
    X509Certificate first =
        certificate(answer(Invitation.code(KEY, FE3, Duration.ofHours(1), NOW)));
    now.addAndGet(Duration.ofDays(29).toMillis());
    X509Certificate second = certificate(renewed(first));

    assertThat(CertificateAuthority.invitedAtMillis(second)).isEqualTo(NOW);
    now.addAndGet(Duration.ofDays(2).toMillis());
    assertThatThrownBy(() -> renewed(first)).hasMessageContaining("invite it again");
    assertThat(identity(renewed(second))).isEqualTo(FE3);
  }

  @Test
  void who_has_the_cluster_key_needs_no_other() {
    X509Certificate own = CertificateAuthority.of(KEY).issue(FE3, NOW).certificate();
    assertThatThrownBy(() -> renewed(own)).hasMessageContaining("has the cluster key");
  }

  private ProcessCredentials answer(String code) throws CertificateException {
    return desk.answer(new CertificateIssuer.Request(code, publicKey), new X509Certificate[0]);
  }

  private ProcessCredentials renewed(X509Certificate shown) throws CertificateException {
    return desk.answer(
        new CertificateIssuer.Request(null, publicKey), new X509Certificate[] {shown});
  }

  private static X509Certificate certificate(ProcessCredentials key) {
    return Certificates.decodeCertificatePem(key.certificate());
  }

  private static ProcessIdentity identity(ProcessCredentials key) {
    return CertificateAuthority.named(certificate(key)).orElseThrow();
  }
}
