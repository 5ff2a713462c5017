package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.ordering.text.DishNumberParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counter finds a dish by every spelling of its number that the server accepts. */
@NullMarked
class DishNumberKeyTest {
  private static final Path CODE =
      Path.of("../frontend/src/main/resources/web/shared/dish-numbers.js");

  private static final List<String> BEFORE =
      List.of(
          "",
          " ",
          "#",
          "＃",
          "(",
          "(#",
          "No",
          "no.",
          "No. ",
          "NO: ",
          "Nr. ",
          "N°",
          "№ ",
          "Num ",
          "Núm. ",
          "Number #");
  private static final List<String> NUMBERS =
      List.of(
          "18", "0", "007", "100", "18a", "18 A", "S1", "s 1", "S01", "A", "NOR1", "2.10", "3-1",
          "1/2", "１８ａ", "١٨", "۱۸", "१९", "๑๐", "É2", "特1");
  private static final List<String> AFTER = List.of("", " ", ".", ":", ")", ".)", "．", "、", "。");

  @TempDir private Path folder;

  @Test
  void the_counter_reads_a_number_as_the_server_does_but_for_case_and_leading_zeros()
      throws Exception {
    List<String> typed = new ArrayList<>();
    for (String before : BEFORE) {
      for (String number : NUMBERS) {
        AFTER.forEach(after -> typed.add(before + number + after));
      }
    }
    List<String> numbers =
        typed.stream().map(it -> DishNumberParser.parse(it).orElseThrow()).toList();
    List<String> keys =
        numbers.stream()
            .map(it -> it.toLowerCase(Locale.ROOT).replaceAll("^0+(?=\\d)", ""))
            .toList();

    assertThat(keysOf(typed)).as("of what staff type").containsExactlyElementsOf(keys);
    assertThat(keysOf(numbers)).as("of what the menu has").containsExactlyElementsOf(keys);
  }

  private List<String> keysOf(List<String> texts) throws Exception {
    Files.writeString(
        folder.resolve("keys.mjs"),
        "%s; console.log(%s.map(numberKey).join('\\n'));"
            .formatted(Files.readString(CODE), Json.text(texts)));
    return new NodeProgram(folder, "keys.mjs").run("");
  }
}
