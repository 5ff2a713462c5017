package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EmailParserTest {
  @Test
  void an_address_is_read_as_people_type_or_paste_it() {
    for (String typed :
        List.of(
            "ann.lee@example.org",
            " Ann.Lee@Example.ORG\n",
            "ann.lee @ example. org",
            "Ann Lee <ann.lee@example.org>",
            "\"Lee, Ann <3\" <ann.lee@example.org>;",
            "mailto:ann.lee@example.org?subject=Hello",
            "<mailto:ann.lee@example.org>",
            "ann.lee@example.org.",
            "mailto:ann.lee%40example.org",
            "ann\u3002lee\uff20example\u3002org\u3002",
            "\u201cann.lee@example.org\u201d",
            "\u202aann.lee@example.org\u202c",
            "\u200bann.lee\uff20example.org\u00a0")) {
      assertThat(EmailParser.parse(typed)).as(typed).isEqualTo("ann.lee@example.org");
    }
    assertThat(EmailParser.parse("o\u2019neil+food@b\u00fccher.example"))
        .isEqualTo("o'neil+food@xn--bcher-kva.example");
  }

  @Test
  void an_address_from_abroad_never_becomes_somebody_elses() {
    assertThat(EmailParser.parse("\u0130pek@GMA\u0130L.COM")).isEqualTo("ipek@gmail.com");
    assertThat(EmailParser.parse("mailto:ann%2Bfood+1@example.org"))
        .isEqualTo("ann+food+1@example.org");
    assertThat(EmailParser.parse("ivan@пример.рф")).isEqualTo("ivan@xn--e1afmkfd.xn--p1ai");
    assertThat(EmailParser.parse("ann@straße.example")).isEqualTo("ann@xn--strae-oqa.example");
    assertThat(EmailParser.parse("ann@shop.ΒΌΛΟΣ")).isEqualTo("ann@shop.xn--nxasmq6b");
    assertThatThrownBy(() -> EmailParser.parse("иван@example.org")).hasMessageContaining("a to z");
  }

  @Test
  void a_refusal_names_its_cause() {
    Map.of(
            "ann.example.org",
            "has an @",
            "a@example.org, b@example.org",
            "only one",
            "A <a@example.org>, B <b@example.org>",
            "only one",
            "a@example.org\r\nBcc: b@example.org",
            "only one",
            "ann lee@example.org",
            "before the @",
            "b%example.net@example.org",
            "before the @",
            "ann@example",
            "after the @",
            "ann@example,org",
            "after the @",
            "ann@[127.0.0.1]",
            "after the @",
            "a".repeat(65) + "@example.org",
            "too long")
        .forEach(
            (typed, cause) ->
                assertThatThrownBy(() -> EmailParser.parse(typed))
                    .as(typed)
                    .hasMessageContaining(cause));
  }

  @Test
  void spellings_that_reach_one_mailbox_count_as_one() {
    assertThat(EmailParser.mailbox("a.nn+1@googlemail.com")).isEqualTo("ann@gmail.com");
    assertThat(EmailParser.mailbox("a.nn+1@example.org")).isEqualTo("a.nn@example.org");
  }
}
