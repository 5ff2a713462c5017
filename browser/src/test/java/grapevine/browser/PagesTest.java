package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that apply to every page. */
class PagesTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/kitchen",
        "/courier",
        "/cluster",
        "/join",
        "/office",
        "/receipt",
        "/privacy"
      })
  void it_obeys_its_content_policy_and_is_accessible(String path) {
    try (Browser browser = Browser.open(Browser.PHONE)) {
      browser.visit(cluster.frontEnd(1) + path);
      browser.find("h1");
      assertThat(browser.complaints()).isEmpty();
      Workers.look(browser, path);
    }
  }
}
