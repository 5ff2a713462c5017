package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The first question of the set-up. */
class RegionPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster =
      new RunningCluster(() -> folder, 1, 1).withoutDemo();

  private final String office = cluster.frontEnd(1) + "/office";
  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);

  @Test
  void the_office_asks_for_the_country_before_anything_else() {
    Workers.account(cluster.frontEnd(1), "Boss", "OPERATOR");
    browser.clockOf("Asia/Calcutta");
    Workers.logIn(browser, office, "Boss");
    browser.awaitText("#region-facts", "Indian Rupee (INR). The time zone is Asia/Kolkata.");

    browser.clockOf("Atlantic/Canary");
    browser.visit(office + "#/invite");
    browser.awaitText("#region-facts", "Euro (EUR)");
    assertThat(browser.count("#invite-owner")).isZero();
    assertThat(browser.property("#country", "value")).isEqualTo("ES");
    assertThat(browser.property("#time-zone", "value")).isEqualTo("Atlantic/Canary");

    choose("FR");
    browser.awaitText("#region-facts", "not a certified till");
    assertThat(browser.isShown("#time-zone")).isFalse();
    choose("US");
    browser.awaitText("#region-facts", "US Dollar (USD)");
    browser.click("#save-region");
    browser.find("#time-zone:invalid");
    Workers.look(browser, "region");
    browser.picture("set-up-region");

    choose("JP");
    browser.click("#save-region");
    browser.find("#invite-owner");
    browser.run("location.hash = '#/settings'");
    browser.awaitText("#region", "Japan. Currency: Japanese Yen (JPY). Time zone: Asia/Tokyo.");
    browser.run("location.hash = '#/record'");
    browser.awaitText("#record", "JP (JPY, Asia/Tokyo)");
    assertThat(browser.complaints()).isEmpty();
  }

  private void choose(String country) {
    browser.find("#country option[value=" + country + "]").click();
  }
}
