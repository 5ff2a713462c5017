package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the links between the Markdown files. Links to other sites are not followed. */
@NullMarked
class DocumentLinksTest {
  private static final Path PROJECT = Path.of("..");

  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern LOCAL_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
  private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");

  @Test
  void every_link_leads_to_a_file_and_to_a_place_in_it() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
    }

    assertThat(broken).isEmpty();
  }

  @Test
  void a_package_has_every_page_that_going_live_links_to(@TempDir Path folder) throws Exception {
    Process copy =
        new ProcessBuilder(PROJECT.resolve("dist/manual.sh").toString(), folder.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(copy.getInputStream()).isEmpty();
    assertThat(copy.waitFor()).isZero();

    for (String page : List.of("going-live.md", "backup.md", "upgrading.md")) {
      assertThat(brokenLinks(folder.resolve("docs/operations").resolve(page))).isEmpty();
    }
    assertThat(brokenLinks(folder.resolve("README.md"))).noneMatch(link -> link.contains(".md"));
  }

  /** Earlier releases and other sites link to these sections, which are now on other pages. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "tablets",
        "t1-a-paired-tablet-has-a-cooks-rights-and-no-more",
        "t2-a-removed-tablet-gets-nothing",
        "t3-only-the-server-lets-a-pin-allow-something",
        "t4-a-tablet-has-one-numbered-log-and-the-server-knows-how-far-it-has-it",
        "t5-a-tablet-sends-again-what-a-restore-has-lost",
        "t6-what-the-server-cannot-refuse-it-records-beside-what-is-there",
        "t7-a-late-order-is-not-new-work",
        "t8-cash-belongs-to-the-drawer-of-its-own-day",
        "t9-a-manager-decides-a-void-of-another-persons-sale-or-of-a-closed-day",
        "money",
        "what-each-event-posts",
        "which-payments-a-refund-returns",
        "receipts",
        "who-decides",
        "concurrent-changes",
        "days",
        "online-payments",
        "changing-a-rule-of-the-books"
      })
  void a_moved_section_keeps_its_anchor_with_a_link_to_its_new_page(String anchor) {
    assertThat(PROJECT.resolve("docs/protocol.md"))
        .content()
        .containsPattern("<a id=\"" + anchor + "\"></a>\\[[^]]+]\\((money|tablets)\\.md");
  }

  @Test
  void a_link_can_name_a_heading_or_an_anchor_but_nothing_else(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("other.md"),
        """
        ## T1. A cook's `rights`, and more
        <a id="moved"></a>
        ```
        # comment
        ```
        """);
    Path page =
        Files.writeString(
            folder.resolve("page.md"),
            """
            # Top
            [a](#top) [b](other.md#t1-a-cooks-rights-and-more) [c](other.md#moved) [d](other.md)
            [e](https://example.org/#x) [f](#moved) [g](other.md#comment) [h](missing.md)
            """);

    assertThat(brokenLinks(page)).containsExactly("#moved", "other.md#comment", "missing.md");
  }

  /** The pages in the project's folder and in those directly below it, and all of docs. */
  private static List<Path> pages() throws IOException {
    try (Stream<Path> top = Files.walk(PROJECT, 2);
        Stream<Path> docs = Files.walk(PROJECT.resolve("docs"))) {
      return Stream.concat(top, docs).filter(DocumentLinksTest::isPage).distinct().toList();
    }
  }

  private static boolean isPage(Path file) {
    return file.toString().endsWith(".md");
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : found(LOCAL_LINK, prose(page)).toList()) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      boolean namesPlace = parts.length == 2 && isPage(target);
      if (!Files.exists(target) || (namesPlace && !anchors(target).contains(parts[1]))) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static List<String> anchors(Path page) throws IOException {
    String text = prose(page);
    return Stream.concat(found(HEADING, text).map(DocumentLinksTest::anchorOf), found(ANCHOR, text))
        .toList();
  }

  private static String anchorOf(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }

  private static Stream<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
