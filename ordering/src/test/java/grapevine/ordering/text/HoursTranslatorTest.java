package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opening hours as they stand on doors in other countries. */
class HoursTranslatorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ma-vr 17.00-22.00|Mon-Fri 17:00-22:00
          dinsdag t/m zondag van 17u tot 22u30, maandag gesloten|Tue-Sun 17:00-22:30
          ma-do 17-22 uur, vr en za 17-23 uur|Mon-Thu 17:00-22:00; Fri-Sat 17:00-23:00
          Mo–Fr 11-22 Uhr|Mon-Fri 11:00-22:00
          Di. bis So. 11:30-14:30 und 17:30-22:00 Uhr; Montag Ruhetag|Tue-Sun 11:30-14:30, 17:30-22:00
          täglich 12-2 Uhr|Mon-Sun 12:00-02:00
          lun-ven 12h-14h30|Mon-Fri 12:00-14:30
          du mardi au samedi de 9h à 11h et de 19h à 24h|Tue-Sat 09:00-11:00, 19:00-00:00
          lunes a viernes de 13:00 a 16:00, sábados 13-23|Mon-Fri 13:00-16:00; Sat 13:00-23:00
          Di-Sa 12-14 Uhr|Tue-Sat 12:00-14:00
          di 12-14 do 17-19, vr 17-19|Tue 12:00-14:00; Thu-Fri 17:00-19:00
          da martedì a domenica dalle 19 alle 23, lunedì chiuso|Tue-Sun 19:00-23:00
          Cuma-Pazar 12:00-23:00|Fri-Sun 12:00-23:00
          Mo-Fr 9-5, Sa 24h|Mon-Fri 09:00-17:00; Sat 00:00-00:00
          月-金 11:00〜22:00|Mon-Fri 11:00-22:00
          平日１１時半～２２時、土日 11:00〜翌2:00|Mon-Fri 11:30-22:00; Sat-Sun 11:00-02:00
          火曜日〜日曜日 17:00〜23:00 月曜定休|Tue-Sun 17:00-23:00
          """)
  void a_week_is_read_in_each_language(String typed, String read) {
    assertThat(WeeklyHoursParser.written(WeeklyHoursParser.read(typed))).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mon-Fri 11a-9p|Mon-Fri 11:00-21:00
          Mon-Fri 11:30A - 2P, 5p to 1a|Mon-Fri 11:30-14:00, 17:00-01:00
          Tue-Sun 11a-9p closed Mon|Tue-Sun 11:00-21:00
          Mon-Sat 11a-9p, Sat till 11p|Mon-Fri 11:00-21:00; Sat 11:00-23:00
          lunes a viernes 11a-2a|Mon-Fri 11:00-02:00
          lunes a viernes de 11 a 21|Mon-Fri 11:00-21:00
          """)
  void a_and_p_after_a_time_mean_am_and_pm(String typed, String read) {
    assertThat(WeeklyHoursParser.written(WeeklyHoursParser.read(typed))).isEqualTo(read);
  }

  @Test
  void times_without_days_are_read() {
    assertThat(HoursParser.spans("11a-9p")).containsExactly(List.of("11:00", "21:00"));
    assertThat(HoursParser.spans("12h-14h30")).containsExactly(List.of("12:00", "14:30"));
    assertThat(WeeklyHoursParser.written(WeeklyHoursParser.readLimit("11:30 bis 14 Uhr")))
        .isEqualTo("Mon-Sun 11:30-14:00");
  }

  @ParameterizedTest
  @CsvSource({"ma-do 17:00-22:00,ma", "土日祝 11:00〜22:00,祝"})
  void days_that_are_ambiguous_or_unknown_get_the_english_form(String typed, String word) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> WeeklyHoursParser.read(typed))
        .withMessageStartingWith("Cannot read \"" + word + "\". Write opening hours like Tue-Sun");
  }
}
