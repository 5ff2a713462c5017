package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.serve.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R32, with a real {@code serve} whose clock libfaketime moves. */
@NullMarked
class WrongClockPageTest {
  private static final String READY = "  orders  ";
  private static final String CONFIRM = ".confirm-date button";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir Path folder;
  private final Map<String, String> ports = Commands.freePorts();
  private final String home = "http://127.0.0.1:" + ports.get("--port");
  @AutoClose private final Browser browser = Browser.open(Browser.DESK);
  private String[] boss = {};

  @Test
  void a_wrong_clock_erases_nothing_and_a_shop_that_was_really_off_needs_one_tap()
      throws Exception {
    browser.keepTimeWith(InstantSource.system());
    try (Commands commands = new Commands(folder, List.of())) {
      Commands.Running shop = commands.serve("--data", "shop", "--country", "IE", ports);
      shop.awaitOutput(READY);
      Chipper chipper = Chipper.open(home, folder.resolve("shop"));
      boss = Workers.session(home, "Boss");
      String order = order(chipper);
      shop.kill();
      // The previous release has left no such file.
      Files.deleteIfExists(folder.resolve("shop/rm1/trusted-date.json"));

      shop = commands.serveWithClockAhead(730, "--data", "shop");
      assertThat(shop.awaitOutput(READY)).contains("The date has jumped");
      order(chipper);
      boss = Workers.session(home, "Boss");
      Workers.logIn(browser, home + "/office", "Boss");
      browser.click("#problem-strip a");
      browser.click(CONFIRM);
      browser.awaitText(".confirm-date", "Set that clock right");
      browser.picture("wrong-clock");
      assertThat(confirm(commands, 0).awaitExit(1)).contains("Set that clock right");
      assertThat(read("/v1/erasures").path("items")).isEmpty();
      assertThat(read(order).toString()).contains("Priya");
      shop.kill();

      Path copy = Files.createDirectory(folder.resolve("shop/before-serve"));
      commands.serveWithClockAhead(500, "--data", "shop").awaitOutput(READY);
      browser.keepTimeWith(InstantSource.offset(InstantSource.system(), Duration.ofDays(500)));
      boss = Workers.session(home, "Boss");
      browser.visit(home + "/privacy");
      // The login from the wrong clock has ended, so the office shows its form.
      Workers.logIn(browser, home + "/office", "Boss");
      browser.visit(home + "/office#/erasures");
      assertThat(read(order).toString()).contains("Priya");
      browser.click(CONFIRM);
      browser.awaitText(".confirm-date", "The date is confirmed");
      await()
          .atMost(PATIENCE)
          .until(() -> read("/v1/office/problems").toString().contains("ERASURE_WAITS_FOR_COPY"));
      assertThat(read("/v1/office/problems").toString()).contains("OLD_DATA_EXPIRES");
      assertThat(read(order).toString()).doesNotContain("Priya");
      assertThat(read("/v1/erasures").at("/items/0/stage").asText()).isEqualTo("PURGING");

      Files.delete(copy);
      assertThat(confirm(commands, 500).awaitExit(0)).contains("The date is confirmed");
      await()
          .atMost(PATIENCE)
          .until(() -> read("/v1/erasures").at("/items/0/stage").asText().equals("COMPLETE"));
    }
  }

  private static Commands.Running confirm(Commands commands, int daysAhead) throws IOException {
    return commands.serve(
        "--data", "shop", "--confirm-date", LocalDate.now(ZoneOffset.UTC).plusDays(daysAhead));
  }

  /** Returns its path. */
  private String order(Chipper chipper) {
    String order =
        """
        {"restaurantId": "%s", "service": "COLLECTION", "lines": [{"itemId": "%s", "quantity": 1}],
         "deliverTo": {"name": "Priya", "phone": "01 555 0100"}}
        """
            .formatted(chipper.restaurantId(), chipper.dishId());
    return "/v1/orders/" + Customer.post(home + "/v1/orders", order).path("id").asText();
  }

  private JsonNode read(String path) {
    return Customer.send("GET", home + path, "", boss);
  }
}
