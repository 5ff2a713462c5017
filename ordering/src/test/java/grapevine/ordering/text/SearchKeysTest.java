package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The keys of a search never rule out what the search would match. */
@NullMarked
class SearchKeysTest {
  private static final String TEXT =
      "KD 471 Zo\u00eb O'Neill-Li \u738b\u82b3\u82b3 12 St. Mary's Road Caf\u00e9 1664";
  private static final String PHONE =
      "+44 (191) 334-2000 / \u0660\u0666 12 34 56 78 ext. 12 or 0777";
  private static final String PLACE = "Old Town, DH1 3LE";

  @Test
  void whatever_matches_has_the_keys() {
    Set<String> typed = new HashSet<>();
    for (String field : List.of(TEXT, PHONE, PLACE, "01913342000", "dh13le", "saint rd street")) {
      for (int from = 0; from < field.length(); from++) {
        for (int to = from + 1; to <= field.length(); to++) {
          typed.add(field.substring(from, to));
          typed.add(field.substring(from, to) + " zoe");
        }
      }
    }

    assertThat(typed)
        .filteredOn(text -> new SearchTerm(text).matches(TEXT, PHONE, PLACE))
        .hasSizeGreaterThan(1_000)
        .allMatch(SearchKeysTest::isCandidate);
  }

  @Test
  void the_keys_rule_out_other_names_and_numbers() {
    assertThat(List.of("zoe smith", "0191 334 2001", "2001", "06 12 34 56 79", "\u738b\u4e3d"))
        .noneMatch(SearchKeysTest::isCandidate);
  }

  /** Indexes on disk have these keys. */
  @Test
  void keys_never_change() {
    assertThat(keysOf("Zoe", "2000", "DH1"))
        .containsExactlyInAnyOrder(15847123, 20203921, 28123908, 47278877, 58749055);
  }

  private static boolean isCandidate(String typed) {
    Set<Integer> keys = keysOf(TEXT, PHONE, PLACE);
    return new SearchTerm(typed)
        .keys().words().stream()
            .noneMatch(
                word ->
                    word.candidates(key -> BitSet.valueOf(new long[] {keys.contains(key) ? 1 : 0}))
                        .isEmpty());
  }

  private static Set<Integer> keysOf(String text, String phone, String place) {
    Set<Integer> keys = new HashSet<>();
    SearchTerm.addKeysOf(text, phone, place, keys::add);
    return keys;
  }
}
