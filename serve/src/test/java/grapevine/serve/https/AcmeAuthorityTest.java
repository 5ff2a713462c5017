package grapevine.serve.https;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.serve.https.PublicAuthority.OrderFailed;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Debian's Pebble lacks: renewal information (RFC 9773), and most ways to fail a check. */
@NullMarked
class AcmeAuthorityTest {
  /** The key identifier 01 02 03 and the serial number 100, as in section 4.1. */
  private static final String CERTIFICATE_ID = "AQID.ZA";

  private final List<String> replaced = new CopyOnWriteArrayList<>();
  private volatile boolean hasRenewalInfo = true;
  private volatile String error = "connection";
  private HttpServer server;
  private String url;
  private AcmeAuthority authority;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    authority =
        new AcmeAuthority(URI.create(url + "/dir"), ClusterKey.of("encrypted-" + "ab".repeat(32)));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void the_serial_number_chooses_a_time_in_the_authoritys_window() throws Exception {
    assertThat(authority.renewalTime(certificate()))
        .contains(Instant.parse("2027-02-01T00:01:40Z"));
  }

  @Test
  void an_authority_that_is_down_or_has_no_renewal_information_gives_no_time() throws Exception {
    hasRenewalInfo = false;
    assertThat(authority.renewalTime(certificate())).isEmpty();
    server.stop(0);
    assertThat(authority.renewalTime(certificate())).isEmpty();
    assertThat(failureOfOrder().remedy()).isEqualTo(Remedy.CONNECTION);
  }

  @Test
  void a_renewal_names_the_old_certificate_but_goes_on_without_it() throws Exception {
    assertThat(failureOfOrder()).hasMessageContaining("could not check the name");
    assertThat(replaced).containsExactly(CERTIFICATE_ID, "");
  }

  @ParameterizedTest
  @CsvSource({
    "connection, FIREWALL",
    "unauthorized, RECORDS",
    "dns, DNS",
    "caa, CAA",
    "serverInternal, OTHER"
  })
  void the_advice_follows_the_type_of_the_error(String type, Remedy remedy) throws Exception {
    error = type;
    OrderFailed failure = failureOfOrder();
    assertThat(failure).hasMessageContaining("its own words");
    assertThat(failure.remedy()).isEqualTo(remedy);
  }

  private OrderFailed failureOfOrder() throws Exception {
    Optional<SiteCertificate> old = Optional.of(certificate());
    return catchThrowableOfType(OrderFailed.class, () -> authority.order("a.test", old));
  }

  private static SiteCertificate certificate() throws Exception {
    KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
    X500Principal name = new X500Principal("CN=a.test");
    Date time = Date.from(Instant.EPOCH);
    X509CertificateHolder signed =
        new JcaX509v3CertificateBuilder(
                name, BigInteger.valueOf(100), time, time, name, pair.getPublic())
            .addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new AuthorityKeyIdentifier(new byte[] {1, 2, 3}))
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()));
    return new SiteCertificate(
        pair.getPrivate(), List.of(new JcaX509CertificateConverter().getCertificate(signed)));
  }

  private void answer(HttpExchange call) throws IOException {
    String challenge =
        "{'type':'http-01','url':'@/check','token':'t','status':'invalid','error':"
            + problem(error)
            + "}";
    switch (call.getRequestURI().getPath()) {
      case "/dir" ->
          send(
              call,
              200,
              "{'newNonce':'@/nonce','newAccount':'@/account','newOrder':'@/order'"
                  + (hasRenewalInfo ? ",'renewalInfo':'@/renewal'}" : "}"));
      case "/renewal/" + CERTIFICATE_ID ->
          send(
              call,
              200,
              "{'suggestedWindow':{'start':'2027-02-01T00:00:00Z','end':'2027-02-03T00:00:00Z'}}");
      case "/order" -> answerOrder(call);
      case "/authorization" ->
          send(call, 200, "{'status':'pending','challenges':[" + challenge + "]}");
      case "/check" -> send(call, 200, challenge);
      case "/nonce", "/account" -> send(call, 200, "{'status':'valid'}");
      default -> send(call, 404, problem("malformed"));
    }
  }

  private void answerOrder(HttpExchange call) throws IOException {
    String payload =
        Json.read(call.getRequestBody().readAllBytes(), JsonNode.class).path("payload").asText();
    String old =
        Json.read(Base64.getUrlDecoder().decode(payload), JsonNode.class).path("replaces").asText();
    replaced.add(old);
    if (old.isEmpty()) {
      send(call, 201, "{'status':'pending','authorizations':['@/authorization']}");
    } else {
      send(call, 409, problem("alreadyReplaced"));
    }
  }

  private static String problem(String type) {
    return "{'type':'urn:ietf:params:acme:error:" + type + "','detail':'its own words'}";
  }

  private void send(HttpExchange call, int status, String json) throws IOException {
    try (call) {
      call.getResponseHeaders()
          .set("Content-Type", status < 400 ? "application/json" : "application/problem+json");
      call.getResponseHeaders().set("Replay-Nonce", "AAAA");
      call.getResponseHeaders().set("Location", url + call.getRequestURI());
      boolean isHead = call.getRequestMethod().equals("HEAD");
      call.sendResponseHeaders(status, isHead ? -1 : 0);
      if (!isHead) {
        call.getResponseBody()
            .write(json.replace('\'', '"').replace("@", url).getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
