package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * A headless Chromium with its own profile. The variables CHROMIUM and CHROMEDRIVER give the paths
 * of the programs if they are not where Debian installs them. Methods that look for something wait
 * until it appears.
 */
final class Browser implements AutoCloseable {
  static final Dimension PHONE = new Dimension(390, 844);
  static final Dimension DESK = new Dimension(1280, 900);

  /** A name for 127.0.0.1 that the browser does not trust, like an address in a local network. */
  static final String PLAIN_HOST = "grapevine.test";

  private static final Duration SEEN_MAX = Duration.ofSeconds(15);

  /** Folder for pictures; {@code -Dgrapevine.pictures=../docs/pictures} updates the docs. */
  private static final Path PICTURES =
      Path.of(System.getProperty("grapevine.pictures", "target/pictures"));

  private final ChromeDriver driver;

  private Browser(ChromeDriver driver) {
    this.driver = driver;
  }

  static Browser open(Dimension size) {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(program("CHROMIUM", "/usr/bin/chromium"));
    // Chromium's sandbox does not work in containers, and the tests open only our own pages.
    options.addArguments(
        "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--force-color-profile=srgb");
    options.addArguments("--window-size=" + size.width + "," + size.height);
    options.addArguments(
        "--no-proxy-server", "--host-resolver-rules=MAP " + PLAIN_HOST + " 127.0.0.1");
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.WARNING);
    options.setCapability("goog:loggingPrefs", logs);
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(
                Path.of(program("CHROMEDRIVER", "/usr/bin/chromedriver")).toFile())
            .usingAnyFreePort()
            .build();
    Browser browser = new Browser(new ChromeDriver(service, options));
    // Sets the size of the page itself, without the window's borders.
    browser.driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width", size.width, "height", size.height, "deviceScaleFactor", 1, "mobile", false));
    return browser;
  }

  private static String program(String variable, String usual) {
    String path = System.getenv().getOrDefault(variable, usual);
    if (!Files.isExecutable(Path.of(path))) {
      throw new IllegalStateException(
          path
              + " is missing: apt-get install chromium chromium-driver, or set "
              + variable
              + " to its path");
    }
    return path;
  }

  void visit(String url) {
    driver.get(url);
  }

  /** Opens an empty tab in front of the others, and returns its handle. */
  String newTab() {
    return driver.switchTo().newWindow(WindowType.TAB).getWindowHandle();
  }

  void toTab(String handle) {
    driver.switchTo().window(handle);
  }

  /** Runs the script in this tab before every page that it loads from now on. */
  void beforePages(String script) {
    driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
  }

  /** Waits until the JavaScript expression is true. */
  void awaitTrue(String expression) {
    Awaitility.await(expression)
        .atMost(SEEN_MAX)
        .until(() -> Boolean.TRUE.equals(run("return " + expression)));
  }

  String url() {
    return driver.getCurrentUrl();
  }

  ChromeDriver driver() {
    return driver;
  }

  /** The first match that is visible. */
  WebElement find(String css) {
    return Awaitility.await(css)
        .atMost(SEEN_MAX)
        .ignoreExceptions()
        .until(
            () ->
                driver.findElements(By.cssSelector(css)).stream()
                    .filter(WebElement::isDisplayed)
                    .findFirst()
                    .orElse(null),
            it -> it != null);
  }

  /** Waits until there is a match, even if a dialog covers it. */
  void await(String css) {
    Awaitility.await(css).atMost(SEEN_MAX).ignoreExceptions().until(() -> count(css) > 0);
  }

  boolean isShown(String css) {
    return driver.findElements(By.cssSelector(css)).stream().anyMatch(WebElement::isDisplayed);
  }

  int count(String css) {
    return driver.findElements(By.cssSelector(css)).size();
  }

  void click(String css) {
    find(css).click();
  }

  void type(String css, String text) {
    WebElement field = find(css);
    field.clear();
    field.sendKeys(text);
  }

  /** Waits until the text is anywhere on the page. */
  void awaitShown(String text) {
    awaitText("body", text);
  }

  void awaitGone(String css) {
    Awaitility.await(css + " is gone")
        .atMost(SEEN_MAX)
        .ignoreExceptions()
        .until(() -> !isShown(css));
  }

  Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /** Sends keys to the focused element. */
  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  WebElement focused() {
    return driver.switchTo().activeElement();
  }

  /** Cuts the browser's connections, or lets it connect again. */
  void offline(boolean isOffline) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand(
        "Network.emulateNetworkConditions",
        Map.of(
            "offline", isOffline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  /** The page believes to be in this time zone after its next load. */
  void clockOf(String timeZone) {
    driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", timeZone));
  }

  void dark(boolean isDark) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light"))));
  }

  void awaitText(String css, String text) {
    awaitText(css, text, SEEN_MAX);
  }

  void awaitText(String css, String text, Duration max) {
    Awaitility.await(css + " says " + text)
        .atMost(max)
        .ignoreExceptions()
        .untilAsserted(
            () -> assertThat(driver.findElement(By.cssSelector(css)).getText()).contains(text));
  }

  /** Saves a picture of the visible part of the page. */
  void picture(String name) {
    try {
      Files.createDirectories(PICTURES);
      Files.write(PICTURES.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The browser's warnings and errors, from scripts, the content policy and failed downloads. */
  List<String> complaints() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .toList();
  }

  /** The serious and critical findings of axe-core: each rule with its elements. */
  @SuppressWarnings("unchecked")
  List<String> barriers() {
    driver.executeScript(axe());
    Object found =
        driver.executeAsyncScript(
            """
            const done = arguments[arguments.length - 1];
            axe.run(document, {resultTypes: ['violations']}).then(
              found => done(found.violations
                .filter(it => ['serious', 'critical'].includes(it.impact))
                .map(it => it.id + ': ' + it.nodes.map(node =>
                  node.html + ' ' + node.any.map(check => check.message)).join(' | '))),
              failure => done(['axe failed: ' + failure]));
            """);
    return (List<String>) found;
  }

  private static String axe() {
    try (InputStream script = Browser.class.getResourceAsStream("/axe.min.js")) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    driver.quit();
  }
}
