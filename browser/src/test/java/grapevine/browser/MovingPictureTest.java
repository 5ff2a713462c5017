package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.endtoend.RunningCluster;
import grapevine.common.time.TestClock;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

/**
 * Films the real page while a replica manager dies and orders go on, for the README. Runs only with
 * {@code -Dgrapevine.pictures=../docs/pictures}.
 */
@EnabledIfSystemProperty(named = "grapevine.pictures", matches = ".+")
class MovingPictureTest {
  private static final Dimension SIZE = new Dimension(760, 1000);
  private static final long LENGTH_MILLIS = 15_000;
  private static final long DEATH_MILLIS = 4_000;
  private static final long RETURN_MILLIS = 10_000;
  private static final long ORDER_MILLIS = 1_800;
  private static final int SCROLL_BAR = 16;
  private static final int BYTES_MAX = 3_000_000;

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 3, 1).asPlayground();

  @Test
  void a_replica_manager_dies_while_orders_go_through() throws IOException {
    MovingPicture picture = new MovingPicture();
    try (Browser browser = Browser.open(SIZE)) {
      browser.visit(cluster.frontEnd(1) + "/cluster");
      browser.awaitText("#health", "all have the same state", Duration.ofSeconds(20));
      // The picture must not jump when the state takes another line.
      browser.run("document.getElementById('health').style.minHeight = '4.6rem';");
      browser.click("#place-order");
      await().until(() -> browser.count("#diagram .message") > 0);
      film(browser, picture);
    }
    Path file = Path.of(System.getProperty("grapevine.pictures"), "cluster-moving.gif");
    picture.write(file);
    assertThat(Files.size(file)).isLessThan(BYTES_MAX);
  }

  private static void film(Browser browser, MovingPicture picture) throws IOException {
    long begin = TestClock.nowMillis();
    long ordered = -ORDER_MILLIS;
    boolean isDead = false;
    boolean isBack = false;
    for (long now = 0; now < LENGTH_MILLIS; now = TestClock.nowMillis() - begin) {
      if (now - ordered > ORDER_MILLIS) {
        browser.run("document.getElementById('place-order').click();");
        ordered = now;
      }
      if (!isDead && now > DEATH_MILLIS) {
        cluster.close("rm2");
        isDead = true;
      }
      if (!isBack && now > RETURN_MILLIS) {
        cluster.restart("rm2");
        isBack = true;
      }
      picture.add(frame(browser), now);
    }
  }

  /** The state in words and the connections. */
  private static BufferedImage frame(Browser browser) throws IOException {
    Map<String, Object> clip =
        Map.of("x", 0, "y", 48, "width", SIZE.width - SCROLL_BAR, "height", 800, "scale", 0.8);
    Object data =
        browser
            .driver()
            .executeCdpCommand("Page.captureScreenshot", Map.of("format", "png", "clip", clip))
            .get("data");
    byte[] png = Base64.getDecoder().decode((String) data);
    return ImageIO.read(new ByteArrayInputStream(png));
  }
}
