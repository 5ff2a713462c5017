package grapevine.frontend.api.restaurants;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.menus.ImportedDish;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hours in the headings of menus, as they are written in many countries. */
@NullMarked
class ImportedHoursTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PRANZO (dalle 12 alle 15)|Mon-Sun 12:00-15:00
          Colazione dalle ore 7 alle ore 11|Mon-Sun 07:00-11:00
          Pranzo (dal lunedì al venerdì, dalle 12.30 alle 14.30)|Mon-Fri 12:30-14:30
          Lunch (between 12 and 3)|Mon-Sun 12:00-15:00
          Lunch (12-3pm) two courses|Mon-Sun 12:00-15:00
          Mittagstisch Mo-Fr 11-14 Uhr|Mon-Fri 11:00-14:00
          Mittag (zwischen 12 und 15 Uhr)|Mon-Sun 12:00-15:00
          Brunch So 10-14 Uhr|Sun 10:00-14:00
          Lunch (ma t/m vr van 12.00 tot 15.00u)|Mon-Fri 12:00-15:00
          Midi (du lundi au vendredi de 11 h 30 à 14 h)|Mon-Fri 11:30-14:00
          Formule (de midi à 15 heures)|Mon-Sun 12:00-15:00
          Soir (entre 19h et minuit)|Mon-Sun 19:00-00:00
          Menú del día (de 13:00 a 16:00 h)|Mon-Sun 13:00-16:00
          Comida (desde las 13 hasta las 16 hrs.)|Mon-Sun 13:00-16:00
          Desayunos de 8 a 11h|Mon-Sun 08:00-11:00
          Del mar (13:00-16:00)|Mon-Sun 13:00-16:00
          Almoço (de segunda a sexta-feira, das 12h às 15h)|Mon-Fri 12:00-15:00
          Obiady (pon-pt od 12 do 15)|Mon-Fri 12:00-15:00
          Polední menu Po-Pá 11-14 hod.|Mon-Fri 11:00-14:00
          Lunch mån-fre kl. 11-14|Mon-Fri 11:00-14:00
          Frokost (fra 11 til 15)|Mon-Sun 11:00-15:00
          Lounas ma-pe klo 10.30-14|Mon-Fri 10:30-14:00
          Ebéd (12-től 15 óráig)|Mon-Sun 12:00-15:00
          Μεσημεριανό (από τις 12 έως τις 15)|Mon-Sun 12:00-15:00
          Обед (пн-пт с 12 до 15)|Mon-Fri 12:00-15:00
          ランチ11時から14時まで|Mon-Sun 11:00-14:00
          ランチ【平日 11:00〜14:00】|Mon-Fri 11:00-14:00
          ランチ（午前11時〜午後2時）|Mon-Sun 11:00-14:00
          下午茶（下午2時至5時）|Mon-Sun 14:00-17:00
          午市套餐（星期一至五 11:30至14:30）|Mon-Fri 11:30-14:30
          점심 (평일 11시부터 14시까지)|Mon-Fri 11:00-14:00
          الغداء (من ١٢ ظهرا إلى ٣ مساء)|Mon-Sun 12:00-15:00
          DESAYUNOS (8 a 11)|Mon-Sun 08:00-11:00
          Breakfast 7.30-11|Mon-Sun 07:30-11:00
          Frühstück (Mo-Fr 9 bis 11)|Mon-Fri 09:00-11:00
          Petit-déjeuner (7 à 10)|Mon-Sun 07:00-10:00
          Comidas (de 1 a 4)|Mon-Sun 13:00-16:00
          CENAS (8 a 11)|Mon-Sun 20:00-23:00
          Dinner (5-10)|Mon-Sun 17:00-22:00
          Sub 12-3|Mon-Sun 12:00-15:00
          """)
  void hours_in_a_heading_are_proposed_in_each_language(String heading, String hours) {
    assertThat(proposed(heading)).contains(hours);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Pizze (da 10 a 15 €)",
        "Menu per 12 e 15",
        "Platten für 10 bis 20 Personen",
        "Bambini (dai 3 ai 12 anni)",
        "Tapas (de 2 a 4)",
        "Formule midi - 14",
        "Dinner for 4-6",
        "Breakfast (2-4)",
        "Sonntag",
        "套餐 10至12人"
      })
  void other_numbers_in_a_heading_are_no_hours(String heading) {
    assertThat(proposed(heading)).isEmpty();
  }

  private static Optional<String> proposed(String heading) {
    ImportedDish dish =
        new ImportedDish(null, heading, "Pie", null, 500, true, List.of(), null, List.of());
    return ImportedHours.proposal(List.of(dish), heading).map(ImportedHours.Proposal::hours);
  }
}
