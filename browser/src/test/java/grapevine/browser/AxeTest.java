package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants faults among texts that have passed, because {@link Axe} measures each look only once. */
@NullMarked
class AxeTest {
  private static final String PAGE =
      """
      document.documentElement.lang = 'en';
      document.title = 'Menu';
      document.body.innerHTML = `<main style="background: #fff; color: #888; font-size: 30px"><h1>Menu</h1>
        <div><p>Soup</p></div><div id="second"><p>Stew</p></div></main><style>${arguments[0]}</style>`;
      """;

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @ParameterizedTest
  @ValueSource(strings = {"color: #ccc", "background: #999", "opacity: 0.5", "font-size: 14px"})
  void a_text_that_loses_its_contrast_is_found_at_every_scan(String style) {
    browser.run(PAGE, "");
    assertThat(browser.barriers()).isEmpty();

    browser.run(PAGE, "#second { " + style + " }");

    assertThat(browser.barriers()).singleElement().asString().contains("color-contrast", "Stew");
    assertThat(browser.barriers()).hasSize(1);
  }

  @Test
  void a_text_that_passes_in_the_light_is_measured_in_the_dark_too() {
    browser.run(PAGE, "@media (prefers-color-scheme: dark) { #second { background: #777 } }");

    assertThat(browser.barriers()).isEmpty();
    assertThat(browser.barriersInTheDark()).singleElement().asString().contains("Stew");
  }

  @Test
  void a_hidden_text_does_not_pass_for_a_visible_one() {
    browser.run(PAGE, "p { color: #ddd } div:not(#second) { clip-path: inset(50%) }");

    assertThat(browser.barriers()).singleElement().asString().contains("Stew");
  }

  @Test
  void the_other_rules_see_a_text_whose_contrast_has_passed() {
    browser.run(PAGE, "");
    assertThat(browser.barriers()).isEmpty();

    browser.run("document.querySelector('#second p').setAttribute('role', 'dish')");

    assertThat(browser.barriers()).singleElement().asString().contains("aria-roles", "Stew");
  }
}
