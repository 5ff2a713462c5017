package grapevine.browser;

import java.io.File;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * Two pools of running Chromium browsers, because starting one takes longer than most tests. Each
 * test gets a new tab, without the cookies, storage and log of the previous test. The environment
 * variables CHROMIUM, CHROMIUM_SHELL and CHROMEDRIVER give the paths of the programs if they are
 * not where Debian puts them.
 */
enum Chromium {
  /** The browser as people use it. */
  FULL,

  /**
   * Chromium's headless shell, which needs less processor time. It renders pages like the full
   * browser, but has no hidden tabs, notifications or back/forward cache, and it asks pages for
   * reduced motion. It paints only a corner of each page, so it is not for pictures. The full
   * browser takes its place if the shell is not installed.
   */
  LIGHT;

  private static final Map<Chromium, Queue<ChromeDriver>> IDLE =
      Map.of(LIGHT, new ConcurrentLinkedQueue<>(), FULL, new ConcurrentLinkedQueue<>());

  ChromeDriver borrow() {
    ChromeDriver running = IDLE.get(this).poll();
    return running == null ? start() : running;
  }

  /**
   * Removes all that a test has left, at these origins. A Chromium that fails here is not lent
   * again.
   */
  void giveBack(ChromeDriver driver, Set<String> origins) {
    Set<String> used = driver.getWindowHandles();
    for (String tab : used) {
      // Otherwise a page could still write to the storage while it closes.
      driver.switchTo().window(tab);
      driver.executeCdpCommand("Emulation.setScriptExecutionDisabled", Map.of("value", true));
    }
    String empty = driver.switchTo().newWindow(WindowType.TAB).getWindowHandle();
    used.forEach(tab -> driver.switchTo().window(tab).close());
    driver.switchTo().window(empty);
    for (String origin : origins) {
      driver.executeCdpCommand(
          "Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
    }
    driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    driver.manage().logs().get(LogType.BROWSER);
    IDLE.get(this).add(driver);
  }

  /** Starts one that is in no pool. */
  ChromeDriver start(String... arguments) {
    ChromeOptions options = new ChromeOptions().addArguments(arguments);
    File shell =
        new File(
            System.getenv()
                .getOrDefault("CHROMIUM_SHELL", "/usr/lib/chromium/chromium-headless-shell"));
    boolean isShell = this == LIGHT && shell.canExecute();
    options.setBinary(isShell ? shell : program("CHROMIUM", "/usr/bin/chromium"));
    if (this == LIGHT) {
      options.addArguments("--force-prefers-reduced-motion");
    }
    // Chromium's sandbox does not work in containers, and the tests open only our own pages.
    options.addArguments(
        "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--force-color-profile=srgb");
    if (isShell) {
      // These save writing to the disk, and painting. Pages are still laid out at their full size.
      options.addArguments("--incognito", "--window-size=100,100");
    } else {
      options.addArguments("--window-size=" + Browser.DESK.width + "," + Browser.DESK.height);
    }
    // The pages follow the browser's language, which would otherwise be this machine's.
    options.addArguments("--accept-lang=en-GB,en");
    // No other name resolves, so Chromium cannot call its maker's services.
    if (Stream.of(arguments).noneMatch(it -> it.startsWith("--proxy-server"))) {
      options.addArguments("--no-proxy-server");
    }
    options.addArguments(
        "--host-resolver-rules=MAP "
            + Browser.PLAIN_HOST
            + " 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    // These save time: Chromium would imitate a graphics card, and draw its own tabs and bars.
    options.addArguments(
        "--disable-gpu",
        "--kiosk",
        "--disable-extensions",
        "--disable-component-update",
        "--disable-field-trial-config",
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,"
            + "SpareRendererForSitePerProcess,PartitionAllocBackupRefPtr,PartitionAllocMemoryReclaimer");
    // Fewer processes: tabs share a renderer, which then outlives the test.
    options.addArguments(
        "--renderer-process-limit=1",
        "--disable-site-isolation-trials",
        "--in-process-gpu",
        "--enable-features=NetworkServiceInProcess2");
    // A page lives for seconds, so optimising its scripts and saving memory do not pay off.
    options.addArguments(
        "--js-flags=--no-turbofan --no-maglev --no-flush-bytecode --single-threaded-gc --min-semi-space-size=32");
    // What one test has typed must not be offered to the next.
    options.setExperimentalOption(
        "prefs", Map.of("credentials_enable_service", false, "autofill.profile_enabled", false));
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.WARNING);
    options.setCapability("goog:loggingPrefs", logs);
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(program("CHROMEDRIVER", "/usr/bin/chromedriver"))
            .usingAnyFreePort()
            .build();
    ChromeDriver driver = new ChromeDriver(service, options);
    Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
    return driver;
  }

  private static File program(String variable, String usual) {
    File file = new File(System.getenv().getOrDefault(variable, usual));
    if (!file.canExecute()) {
      throw new IllegalStateException(
          file
              + " is missing: apt-get install chromium chromium-driver, or set "
              + variable
              + " to its path");
    }
    return file;
  }
}
