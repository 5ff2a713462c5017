package grapevine.browser;

import grapevine.common.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Scans a page with axe-core. Contrast would be most of the work, and most texts of a view look
 * like others. So a text's contrast is not measured again once a text with the same look has passed
 * in this JVM. All other rules see the whole page at each scan.
 */
@NullMarked
final class Axe {
  private static final String SOURCE = read();

  /**
   * Defines {@code axe.scan}. A look is a hash of an element and all its ancestors: their tags,
   * classes and the computed styles that contrast depends on. So another scheme, state or shop's
   * colour is another look. axe-core has no public way to extend a rule; AxeTest guards this one.
   */
  private static final String SCAN =
      """
      {
        const STYLES = ['color', '-webkit-text-fill-color', '-webkit-text-stroke', 'text-shadow', 'font-size', 'font-weight',
          'background-color', 'background-image', 'opacity', 'mix-blend-mode', 'position'];
        const passed = new Set(%s);
        let looks, news;
        const lookOf = element => {
          if (element && !looks.has(element)) {
            const style = getComputedStyle(element);
            const text = [element.tagName, element.getAttribute('class'), ...STYLES.map(name => style.getPropertyValue(name))].join();
            let [high, low] = lookOf(element.parentElement).split(' ');
            for (let i = 0; i < text.length; i++) {
              high = Math.imul(high ^ text.charCodeAt(i), 2654435761);
              low = Math.imul(low ^ text.charCodeAt(i), 1597334677) ^ high >>> 15;
            }
            looks.set(element, high + ' ' + low);
          }
          return looks.get(element) ?? '1 1';
        };
        const rule = axe._audit.rules.find(it => it.id === 'color-contrast');
        const check = axe._audit.checks['color-contrast'];
        const [matches, evaluate] = [rule.matches, check.evaluate];
        const hasText = node => node.matches('input, select, textarea') || [...node.childNodes].some(it => it instanceof Text);
        rule.matches = (node, ...rest) => hasText(node) && !passed.has(lookOf(node)) && matches(node, ...rest);
        check.evaluate = function (node, ...rest) {
          if (passed.has(lookOf(node))) {
            return true;
          }
          let reason;
          const result = evaluate.call({...this, data: data => (reason = data.messageKey, this.data(data))}, node, ...rest);
          // A hidden or covered text says nothing about others. One on a gradient or picture can never be measured.
          if (result ? reason !== 'hidden' : result === undefined && ['bgGradient', 'bgImage'].includes(reason)) {
            passed.add(lookOf(node));
            news.push(lookOf(node));
          }
          return result;
        };
        axe.scan = async options => {
          [looks, news] = [new Map(), []];
          const {violations} = await axe.run(document, {...options, reporter: 'no-passes', selectors: false});
          return {passed: news, barriers: violations.map(it => it.id + ': '
            + it.nodes.map(node => node.html + ' ' + node.any.map(check => check.message)).join(' | '))};
        };
      }
      """;

  private static final Set<String> PASSED_LOOKS = ConcurrentHashMap.newKeySet();

  private Axe() {}

  /** The findings of all rules: each rule with its elements. */
  static List<String> barriers(ChromeDriver driver) {
    return scan(driver, Map.of());
  }

  /** The same for the rules whose result depends on colours. */
  static List<String> barriersOfColour(ChromeDriver driver) {
    return scan(driver, Map.of("runOnly", List.of("color-contrast", "link-in-text-block")));
  }

  private static List<String> scan(ChromeDriver driver, Map<String, Object> options) {
    if (Boolean.FALSE.equals(driver.executeScript("return 'axe' in window"))) {
      // Unlike executeScript, this lets Chromium reuse the compiled script of half a megabyte.
      driver.executeCdpCommand("Runtime.evaluate", Map.of("expression", SOURCE));
      driver.executeScript(SCAN.formatted(Json.text(PASSED_LOOKS)));
    }
    Map<?, ?> found =
        (Map<?, ?>)
            Objects.requireNonNull(driver.executeScript("return axe.scan(arguments[0])", options));
    PASSED_LOOKS.addAll(strings(found, "passed"));
    return strings(found, "barriers");
  }

  private static List<String> strings(Map<?, ?> found, String name) {
    return ((List<?>) Objects.requireNonNull(found.get(name)))
        .stream().map(String::valueOf).toList();
  }

  private static String read() {
    try (InputStream script = Axe.class.getResourceAsStream("/axe.min.js")) {
      return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
