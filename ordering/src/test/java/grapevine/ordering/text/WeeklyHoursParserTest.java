package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WeeklyHoursParserTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Tue-Sun 5pm-10:30pm, Fri Sat till 11pm | Tue-Thu 17:00-22:30; Fri-Sat 17:00-23:00; Sun 17:00-22:30
          Mon-Fri 12-2, 5-10; Sat 12-11 | Mon-Fri 12:00-14:00, 17:00-22:00; Sat 12:00-23:00
          Mon 12-3 and 6-1 | Mon 12:00-15:00, 18:00-01:00
          Mon 12-2, 7-11am | Mon 12:00-14:00, 07:00-11:00
          Monday to Friday: 9am \u2013 5 p.m. Sat. 10-4 | Mon-Fri 09:00-17:00; Sat 10:00-16:00
          Open daily from noon till midnight | Mon-Sun 12:00-00:00
          5pm-10pm weekdays, 12-11 on Sat & Sun | Mon-Fri 17:00-22:00; Sat-Sun 12:00-23:00
          Mon, Wed and Fri 18:00-02:00 | Mon 18:00-02:00; Wed 18:00-02:00; Fri 18:00-02:00
          every day 5pm-10pm (closed Mondays) | Tue-Sun 17:00-22:00
          daily 5pm-10pm except Tue | Mon 17:00-22:00; Wed-Sun 17:00-22:00
          Closed Mon, Tue-Sun 5pm-10pm | Tue-Sun 17:00-22:00
          Mon closed Tue-Sun 5pm-10pm | Tue-Sun 17:00-22:00
          Mon closed, Tue-Sun 5pm-10pm | Tue-Sun 17:00-22:00
          daily 5pm-10pm, Sun 12-9 | Mon-Sat 17:00-22:00; Sun 12:00-21:00
          Fri-Sat 12-2, 5-10, Sat until 1 | Fri 12:00-14:00, 17:00-22:00; Sat 12:00-14:00, 17:00-01:00
          fri & sat 11.30am til 1am | Fri-Sat 11:30-01:00
          Mon thru Sat 12 noon \u2019til 12 midnight | Mon-Sat 12:00-00:00
          7 days a week 5pm-11pm | Mon-Sun 17:00-23:00
          open 5pm until 11pm, seven days | Mon-Sun 17:00-23:00
          every night 5-11pm; til 1am at weekends | Mon-Fri 17:00-23:00; Sat-Sun 17:00-01:00
          every day except monday 5pm-10pm | Tue-Sun 17:00-22:00
          daily (closed Mon & Tue) 5pm-10pm | Wed-Sun 17:00-22:00
          Mon-Sat apart from Tue, 5pm-10pm, Tue 12-2 | Mon 17:00-22:00; Tue 12:00-14:00; Wed-Sat 17:00-22:00
          5-11pm closed tues | Mon 17:00-23:00; Wed-Sun 17:00-23:00
          Tue-Sun 5pm-midnight closed Mon | Tue-Sun 17:00-00:00
          Open 24/7 | Mon-Sun 00:00-00:00
          Closed | closed
          """)
  void a_line_is_read_as_people_mean_it_and_written_so_that_it_reads_the_same(
      String typed, String meant) {
    assertThat(WeeklyHoursParser.written(WeeklyHoursParser.read(typed))).isEqualTo(meant);
    assertThat(WeeklyHoursParser.read(meant)).isEqualTo(WeeklyHoursParser.read(typed));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Tue-Sun 5-10 | Are these times before or after noon? Write 05:00-10:00 or 17:00-22:00.
          daily 9am-5pm, Fri till 11 | Add am or pm
          Mon-Thu 5pm-10pm, Fri till 11pm | When does Fri open?
          daily 5pm-10pm, Sun 12-2 | Sun is named twice
          Fri 5pm-11pm, daily 5pm-10pm | Fri is named twice
          5pm-10pm | Some hours have no days
          closed Mon, Tue, Wed 5pm-10pm | Some hours have no days
          Mon-Fri 12-2; 5pm-10pm | Some hours have no days
          Mon 12-2, Tue | The hours are missing
          5-11 closed tues | Are these times before or after noon? Write 05:00-11:00 or 17:00-23:00.
          5pm-10pm daily except Sun 12-9 | Some hours have no days
          Mon 5pm-late | Cannot read "late". Write opening hours like
          Mon 12-2, not in August | Cannot read "not". Write opening hours like
          wensday 5pm-10pm | Cannot read "wensday".
          Fri 11.30am tll 1 a.m. | Cannot read "tll".
          daily 5pm-10pm except bank holidays | Cannot read "bank".
          Mon 17:00-30:00 | Mon: Cannot read "30:00".
          Mon 25:00-27:00 | begin after midnight
          Mon 24:00-27:00 | begin after midnight
          Mon 01:00-26:00 | longer than a day
          ; | Say on which days
          """)
  void what_is_unclear_gets_a_message_and_no_guess(String typed, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> WeeklyHoursParser.read(typed))
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Tuesday | Tue 00:00-00:00
          Only on Tuesdays | Tue 00:00-00:00
          weekends only | Sat-Sun 00:00-00:00
          every day except Monday | Tue-Sun 00:00-00:00
          Mon-Fri 12-2; Sun | Mon-Fri 12:00-14:00; Sun 00:00-00:00
          12-2 | Mon-Sun 12:00-14:00
          served from 9 to 11:30am | Mon-Sun 09:00-11:30
          5-11pm closed Mon | Tue-Sun 17:00-23:00
          24/7 | Mon-Sun 00:00-00:00
          """)
  void a_limit_needs_only_its_days_or_only_its_times(String typed, String meant) {
    assertThat(WeeklyHoursParser.written(WeeklyHoursParser.readLimit(typed))).isEqualTo(meant);
  }

  @ParameterizedTest
  @CsvSource({"Tuesday, Tue all day", "12-2, 12:00-14:00", "Mon-Fri 12-2, Mon-Fri 12:00-14:00"})
  void customers_read_only_what_limits_the_hours(String typed, String shown) {
    assertThat(
            WeeklyHoursParser.writtenForCustomers(
                WeeklyHoursParser.readLimit(typed), Translator.english(Region.byDefault())))
        .isEqualTo(shown);
  }

  @Test
  void a_question_about_the_whole_week_lists_no_days() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> WeeklyHoursParser.readLimit("9-11:30"))
        .withMessage("Are these times before or after noon? Write 09:00-11:30 or 09:00-23:30.");
  }

  @Test
  void the_longest_line_of_days_is_answered_too() {
    assertThat(WeeklyHoursParser.read("mon ".repeat(245) + "12-2").get("mon")).hasSize(1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> WeeklyHoursParser.read("closed " + "mon,".repeat(245) + "x"));
  }

  @ParameterizedTest
  @CsvSource({
    "Mon 11:00-21:30",
    "Mon 00:00-00:00",
    "Mon 12:00-00:00",
    "Mon 00:30-12:30",
    "Mon 18:00-02:00"
  })
  void hours_that_are_shown_on_the_12_hour_clock_are_read_back_unchanged(String line) {
    String shown = Translator.english(Region.of("US", "America/Chicago")).hours(line);
    assertThat(shown).endsWith("m");
    assertThat(WeeklyHoursParser.written(WeeklyHoursParser.read(shown))).isEqualTo(line);
  }
}
