package grapevine.ordering.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.ordering.grants.Removal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErasureListFormatTest {
  private static final ErasureList.Entry GUEST =
      new ErasureList.Entry("e-1", 1_000, ErasureScope.ofGuest("g-1"));
  private static final ErasureList.Entry ACCOUNT =
      new ErasureList.Entry("e-2", 2_000, ErasureScope.ofAccount("a-ü"));
  private static final ErasureList.Entry RETENTION =
      new ErasureList.Entry("r-2", 3_000, ErasureScope.before(20));
  private static final ErasureList ALL = listOf(GUEST, ACCOUNT, RETENTION);

  /** Lists outlive releases, so this must always be readable. */
  private static final String TEXT =
      """
      Grapevine erasures, format 1, cluster 0123abcd
      # It names nobody. Keep it with the backups: a restore erases these again.
      {"id":"e-1","askedAtMillis":1000,"scope":{"guestIds":["g-1"]}} 261af792
      {"id":"e-2","askedAtMillis":2000,"scope":{"accountId":"a-\\u00FC"}} 73537190
      {"id":"r-2","askedAtMillis":3000,"scope":{"beforeMillis":20}} 599647a9
      End of 3
      """;

  @Test
  void the_format_stays_as_it_is() throws IOException {
    assertThat(textOf(ALL)).isEqualTo(TEXT);
    assertThat(read(TEXT)).isEqualTo(new ErasureListFormat("0123abcd", ALL));
  }

  @Test
  void copies_of_any_age_merge_in_any_order_and_keep_the_furthest_retention() {
    ErasureList older = listOf(GUEST, new ErasureList.Entry("r-1", 1_500, ErasureScope.before(10)));
    ErasureList newer = listOf(RETENTION, ACCOUNT, GUEST);
    assertThat(older.plus(newer).entries()).containsExactly(GUEST, ACCOUNT, RETENTION);
    assertThat(newer.plus(older)).isEqualTo(older.plus(newer));
  }

  @Test
  void a_list_as_people_save_it_is_the_same_list() throws IOException {
    for (byte[] saved :
        List.of(
            TEXT.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
            TEXT.replace("\n", " \n\n  ").getBytes(StandardCharsets.UTF_8),
            TEXT.strip().getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + TEXT).getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + TEXT).getBytes(StandardCharsets.UTF_16LE),
            TEXT.getBytes(StandardCharsets.UTF_16),
            (textOf(listOf(GUEST)) + TEXT).getBytes(StandardCharsets.UTF_8))) {
      assertThat(ErasureListFormat.read(new ByteArrayInputStream(saved)))
          .isEqualTo(new ErasureListFormat("0123abcd", ALL));
    }
  }

  @Test
  void a_list_that_is_cut_off_anywhere_says_so_and_keeps_its_whole_lines() throws IOException {
    for (int length = TEXT.indexOf('\n'); length < TEXT.length() - 1; length++) {
      ErasureListFormat part = read(TEXT.substring(0, length));
      assertThat(part.damage()).contains("is cut off");
      assertThat(part.list().entries()).isSubsetOf(ALL.entries());
    }
    String twoLines = TEXT.substring(0, TEXT.indexOf("r-2"));
    assertThat(read(twoLines).list()).isEqualTo(listOf(GUEST, ACCOUNT));
  }

  @Test
  void a_changed_or_missing_line_is_noticed() throws IOException {
    ErasureListFormat changed = read(TEXT.replace("g-1", "g-7"));
    assertThat(changed.damage()).contains("is damaged in line 3");
    assertThat(changed.list()).isEqualTo(listOf(ACCOUNT, RETENTION));
    assertThat(read(TEXT.replaceFirst(".*g-1.*\n", "")).damage())
        .contains("has 2 erasures, but its last line counts 3");
  }

  @Test
  void removals_are_comments_to_earlier_releases_and_their_damage_is_noticed() throws IOException {
    ErasureList list = new ErasureList(ALL.entries(), List.of(role("COOK", 4)));
    String text = textOf(list);

    assertThat(text.replaceAll("(?m)^#(removed|End) .*\n", "")).isEqualTo(TEXT);
    assertThat(text)
        .containsPattern(
            "\n#removed \\{\"kind\":\"ROLE\",\"id\":\"a\",\"restaurantId\":\"r\",\"remains\":\"COOK\","
                + "\"turn\":4} \\p{XDigit}{8}\n#End of 1 removals\nEnd of 3\n");
    assertThat(read(text)).isEqualTo(new ErasureListFormat("0123abcd", list));
    assertThat(read(text + text).damage()).isEmpty();
    assertThat(read(text.replace("COOK", "CHEF")).damage()).contains("is damaged in line 6");
    assertThat(read(text.replace("#removed", "#remowed")).damage())
        .contains("has 0 removals, but counts 1");
  }

  @Test
  void later_kinds_of_removal_are_comments_to_the_release_that_knows_only_the_first_kinds()
      throws IOException {
    ErasureList first = new ErasureList(ALL.entries(), List.of(role("COOK", 4)));
    Removal address = Removal.of(Removal.Kind.EMAIL_ADDRESS, "a");
    ErasureList both = first.plus(new ErasureList(List.of(), List.of(address)));
    String text = textOf(both);

    assertThat(text.replaceAll("(?m)^#(also removed .*|End of 1 more removals)\n", ""))
        .isEqualTo(textOf(first));
    assertThat(read(text)).isEqualTo(new ErasureListFormat("0123abcd", both));
    assertThat(read(text.replace("#also", "#alas")).damage())
        .contains("has 0 removals, but counts 1");
  }

  @Test
  void of_two_removals_of_one_thing_the_later_counts() {
    ErasureList demoted = new ErasureList(List.of(), List.of(role("COOK", 4)));
    ErasureList dismissed = new ErasureList(List.of(), List.of(role(null, 9)));

    assertThat(demoted.plus(dismissed)).isEqualTo(dismissed);
    assertThat(dismissed.plus(demoted)).isEqualTo(dismissed);
  }

  @Test
  void what_is_no_list_is_refused_with_its_cause() {
    assertThatThrownBy(() -> read("\uFEFF\r\n")).hasMessage("is empty");
    assertThatThrownBy(() -> read("SQLite format 3\0"))
        .hasMessageStartingWith("is not a list of erasures");
    assertThatThrownBy(() -> read(TEXT.replace("format 1", "format 2")))
        .hasMessageContaining("newer release");
    assertThatThrownBy(() -> read(TEXT + TEXT.replace("0123abcd", "ffff0000")))
        .hasMessageContaining("several clusters");
  }

  private static Removal role(String remains, long turn) {
    return new Removal(Removal.Kind.ROLE, "a", "r", remains, null, turn);
  }

  private static ErasureList listOf(ErasureList.Entry... entries) {
    return new ErasureList(List.of(entries));
  }

  private static String textOf(ErasureList list) {
    return new String(new ErasureListFormat("0123abcd", list).bytes(), StandardCharsets.UTF_8);
  }

  private static ErasureListFormat read(String text) throws IOException {
    return ErasureListFormat.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }
}
