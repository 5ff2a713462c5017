package grapevine.common.region;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.net.OutboundDestination;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class PhraseParserTest {
  @Test
  void a_stored_note_is_translated_and_keeps_its_values() {
    assertThat(spanish("smtp.example.org:587 refused the login: 535 5.7.8 Bad password"))
        .isEqualTo("smtp.example.org:587 rechazó el inicio de sesión: 535 5.7.8 Bad password");
    assertThat(spanish(OutboundDestination.ofUrl("http://till.example").refusal(List.of()).get()))
        .isEqualTo("Usa https o pide a un operador que permita till.example:80.");
  }

  @Test
  void the_most_specific_key_wins() {
    assertThat(spanish("Answered 410.")).isEqualTo("Respondió 410.");
    assertThat(spanish("Answered 410. That has switched the webhook off."))
        .isEqualTo("Respondió 410. Eso ha desactivado el webhook.");
  }

  @Test
  void a_note_inside_a_note_is_translated_too() {
    assertThat(spanish("Not sent: the reader has stopped our mails."))
        .isEqualTo("No enviado: el destinatario se ha dado de baja de nuestros correos.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Answered .", "421 Busy: come back later", "Unknown {{name}} $1"})
  void a_text_that_fits_no_key_stays_as_it_is(String text) {
    assertThat(spanish(text)).isEqualTo(text);
  }

  private static String spanish(String english) {
    return PhraseParser.parse(english).in(Language.find("es").orElseThrow());
  }
}
