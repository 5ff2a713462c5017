package grapevine.frontend.secondfactor;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.security.SecretBox;
import grapevine.frontend.api.QrCode;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.Bounds;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class AppSecretTest {
  /** The ASCII digits 12345678901234567890. */
  private static final AppSecret OF_RFC = new AppSecret("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");

  /** Appendix B has eight digits, of which a code is the last six. */
  @ParameterizedTest
  @CsvSource({
    "59,94287082", "1111111109,07081804", "1111111111,14050471",
    "1234567890,89005924", "2000000000,69279037", "20000000000,65353130"
  })
  void codes_agree_with_the_vectors_of_rfc_6238(long seconds, String eightDigits) {
    assertThat(OF_RFC.codeAt(AppSecret.stepAt(seconds * 1000))).isEqualTo(eightDigits.substring(2));
  }

  @Test
  @Tag("slow")
  void codes_agree_with_oathtool() throws Exception {
    for (long seconds : new long[] {29, 1_800_000_015, 4_102_444_800L}) {
      AppSecret secret = AppSecret.random();
      Process oathtool =
          new ProcessBuilder(
                  "oathtool",
                  "--totp",
                  "--base32",
                  "--window=99",
                  "--now=@" + seconds,
                  secret.base32())
              .redirectErrorStream(true)
              .start();
      String codes = new String(oathtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      long first = AppSecret.stepAt(seconds * 1000);

      assertThat(oathtool.waitFor()).as(codes).isZero();
      assertThat(codes.lines())
          .as(secret.base32())
          .containsExactlyElementsOf(
              LongStream.range(first, first + 100).mapToObj(secret::codeAt).toList());
    }
  }

  @Test
  void a_secret_is_read_as_people_type_it_unless_it_is_too_short() {
    assertThat(AppSecret.parse(" gezd gnbv gy3t qojq-gezd gnbv gy3t qojq\n")).contains(OF_RFC);
    assertThat(AppSecret.parse("GEZDGNBVGY3TQOJQ")).isEmpty();
    assertThat(AppSecret.parse("1".repeat(32))).isEmpty();
  }

  @Test
  void a_sealed_secret_opens_only_for_its_account() {
    SecretBox box = RunningFrontEnd.KEY.secretBox();

    assertThat(AppSecret.open(OF_RFC.seal("ann", box), "ann", box)).contains(OF_RFC);
    assertThat(AppSecret.open(OF_RFC.seal("ann", box), "bob", box)).isEmpty();
  }

  @Test
  void the_longest_names_fit_into_the_qr_code() {
    String longest = "\u9f8d".repeat(Bounds.NAME_CHARS);

    assertThat(QrCode.svg(OF_RFC.uri(longest, longest))).startsWith("<svg");
  }

  @Test
  void the_uri_names_the_site_and_the_account() {
    assertThat(OF_RFC.uri("shop.example", "Zo\u00eb & Co"))
        .isEqualTo(
            "otpauth://totp/shop.example:Zo%C3%AB%20%26%20Co?secret="
                + OF_RFC.base32()
                + "&issuer=shop.example");
  }
}
