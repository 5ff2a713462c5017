package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.NullMarked;
import org.openqa.selenium.By;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;

/**
 * Firefox or WebKitGTK, driven by plain WebDriver. {@link Browser} cannot drive them, because it
 * uses Chromium's own protocol. The drivers must be on the PATH.
 */
@NullMarked
final class OtherEngine implements AutoCloseable {
  private static final Duration SEEN_MAX = Duration.ofSeconds(60);

  enum Kind {
    FIREFOX,
    WEBKIT
  }

  private final Process process;
  private final RemoteWebDriver driver;

  /**
   * @param home for the browser's profile
   */
  OtherEngine(Kind kind, Path home) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    ProcessBuilder command =
        kind == Kind.FIREFOX
            ? new ProcessBuilder("geckodriver", "--port=" + port)
            : new ProcessBuilder(
                "xvfb-run",
                "--auto-servernum",
                "--server-args=-screen 0 1280x1024x24",
                "WebKitWebDriver",
                "--port=" + port);
    command
        .environment()
        .putAll(Map.of("HOME", home.toString(), "TMPDIR", home.toString(), "LANG", "C.UTF-8"));
    process =
        command
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("driver.log").toFile())
            .start();
    // The driver's port is no real proxy, so naming it keeps Firefox from calling its maker.
    // A proxy does not apply to 127.0.0.1.
    Map<String, Object> firefox =
        Map.of(
            "args",
            List.of("--headless"),
            "prefs",
            Map.of(
                "network.proxy.type",
                1,
                "network.proxy.ssl",
                "127.0.0.1",
                "network.proxy.ssl_port",
                port));
    ImmutableCapabilities wanted =
        kind == Kind.FIREFOX
            ? new ImmutableCapabilities("moz:firefoxOptions", firefox)
            : new ImmutableCapabilities("pageLoadStrategy", "normal");
    try {
      driver =
          waitFor(kind + " starts")
              .until(
                  () ->
                      new RemoteWebDriver(
                          URI.create("http://127.0.0.1:" + port).toURL(), wanted, false),
                  any -> true);
      driver.manage().window().setSize(Browser.TABLET);
    } catch (RuntimeException e) {
      stop();
      throw e;
    }
  }

  void visit(String url) {
    driver.get(url);
  }

  String url() {
    return String.valueOf(driver.getCurrentUrl());
  }

  /** Clicks each as soon as a person could. */
  void click(String... targets) {
    for (String css : targets) {
      waitFor(css + " takes a click").until(() -> tryClick(centred(css)));
    }
  }

  private boolean tryClick(WebElement target) {
    driver.executeScript("const [first] = arguments;" + Browser.SWALLOW_MISS, target);
    target.click();
    try {
      return Boolean.TRUE.equals(driver.executeScript("return !window.missed"));
    } catch (WebDriverException e) {
      return true; // The click is loading another page.
    }
  }

  void type(String css, String text) {
    waitFor(css + " takes text")
        .untilAsserted(
            () -> {
              WebElement field = centred(css);
              field.clear();
              field.sendKeys(text);
            });
  }

  void awaitText(String css, String text) {
    waitFor(css + " says " + text)
        .untilAsserted(
            () -> assertThat(driver.findElement(By.cssSelector(css)).getText()).contains(text));
  }

  void awaitTrue(String expression) {
    waitFor(expression)
        .until(() -> Boolean.TRUE.equals(driver.executeScript("return " + expression)));
  }

  private WebElement centred(String css) {
    WebElement element =
        driver
            .findElements(
                By.cssSelector(
                    "main:not([aria-busy]) :is("
                        + css
                        + "), body > :not(main) :is("
                        + css
                        + "), body:not(:has(main)) :is("
                        + css
                        + ")"))
            .stream()
            .filter(WebElement::isDisplayed)
            .findFirst()
            .orElseThrow(() -> new WebDriverException(css + " is not shown"));
    driver.executeScript(
        "arguments[0].scrollIntoView({block: 'center', behavior: 'instant'})", element);
    return element;
  }

  private static ConditionFactory waitFor(String what) {
    return await(what)
        .atMost(SEEN_MAX)
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(WebDriverException.class);
  }

  @Override
  public void close() {
    try {
      driver.quit();
    } finally {
      stop();
    }
  }

  private void stop() {
    List<ProcessHandle> all =
        Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
    all.forEach(ProcessHandle::destroy);
    process.onExit().join();
  }
}
