package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.secondfactor.AppSecret;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.imageio.ImageIO;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;

/** People turn on a second factor in the pages, and are asked for its codes. */
@NullMarked
class SecondFactorPageTest {
  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @AutoClose private final Browser browser = Browser.open(Browser.PHONE);
  private final String home = cluster.frontEnd(1);
  private final String access = home + "/kitchen#/access/" + Customer.RESTAURANT;

  @BeforeEach
  void keepTime() {
    browser.keepTimeWith(cluster.clock());
  }

  @Test
  void an_owner_turns_it_on_gives_codes_and_gets_back_in_without_the_phone() throws Exception {
    Workers.owner(home, "Olga");
    Workers.logIn(browser, access.replace("/access/", "/account/"), "Olga");
    browser.click("#turn-on-factor");
    AppSecret phone = shownSecret();
    assertThat(scanned("dialog img"))
        .contains(phone.base32())
        .isEqualTo(browser.property("#open-authenticator", "href"));
    Workers.look(browser, "enrolment");
    browser.picture("second-factor-enrolment");
    browser.type("#new-factor-code", codeOf(phone), Keys.ENTER);
    List<String> codes = browser.property("#recovery-codes", "value").lines().toList();
    Workers.look(browser, "recovery codes");
    browser.picture("second-factor-recovery-codes");
    assertThat(Workers.printed(browser, "#print-codes")).contains("Olga").contains(codes);
    browser.click("#codes-saved");
    browser.awaitText("#second-factor", "Recovery codes left: 10.");

    // After ten minutes, an invitation needs the password and a code.
    pass(Duration.ofMinutes(11));
    browser.visit(home + "/kitchen#/staff/" + Customer.RESTAURANT);
    browser.click("#save-invite");
    browser.type("#password-again", Workers.PASSWORD, Keys.ENTER);
    String code = codeOf(phone);
    browser.type("#second-factor-code", code, Keys.ENTER);
    browser.find(".link-box input");

    logInAgain("Olga");
    browser.type("#second-factor-code", code, Keys.ENTER);
    browser.awaitText("dialog", "This code was already used.");
    Workers.look(browser, "a used code");
    browser.picture("second-factor-code");
    pass(Duration.ofMillis(AppSecret.STEP_MILLIS));
    browser.type("#second-factor-code", codeOf(phone), Keys.ENTER);
    browser.awaitText(".who", "Olga");

    logInAgain("Olga");
    browser.click("#use-recovery-code");
    assertThat(browser.text("#second-factor-code-hint"))
        .contains("recovery codes", "grapevine serve --reset-second-factor")
        .doesNotContain("six digits");
    browser.picture("second-factor-recovery-code");
    browser.type("#second-factor-code", codes.get(0), Keys.ENTER);
    browser.awaitText(".who", "Olga");
    browser.visit(home + "/kitchen#/account");
    browser.awaitText("#second-factor", "Recovery codes left: 9.");
    browser.click("#replace-factor");
    AppSecret newPhone = shownSecret();
    browser.type("#new-factor-code", codeOf(newPhone), Keys.ENTER);
    browser.click("#codes-saved");
    browser.awaitText("#second-factor", "Recovery codes left: 10.");
    Workers.look(browser, "account");
    browser.picture("second-factor-account");

    // One code is enough for a reset link and the login after it.
    String reset = "{\"purpose\":\"RESET\",\"account\":\"Olga\"}";
    pass(Duration.ofMillis(AppSecret.STEP_MILLIS));
    browser.visit(
        home + Customer.post(home + "/v1/links", reset, Workers.OPERATOR).path("path").asText());
    browser.type("#password", "battery staple", Keys.ENTER);
    browser.type("#second-factor-code", codeOf(newPhone), Keys.ENTER);
    browser.awaitText(".who", "Olga");

    browser.visit(home + "/kitchen#/account");
    pass(Duration.ofMillis(AppSecret.STEP_MILLIS));
    browser.click("#change-password");
    browser.type("#old-password", "battery staple");
    browser.type("#new-password", "olives and oil", Keys.ENTER);
    browser.type("#second-factor-code", codeOf(newPhone), Keys.ENTER);
    browser.awaitText("dialog", "Your password has been changed.");
    browser.click("dialog [data-do=close]", "#log-out-everywhere");
    browser.type("#everywhere-password", "olives and oil", Keys.ENTER);
    pass(Duration.ofMillis(AppSecret.STEP_MILLIS));
    browser.type("#second-factor-code", codeOf(newPhone), Keys.ENTER);
    browser.awaitText("dialog", "You have been logged out on all other devices.");
    browser.click("dialog [data-do=close]");

    browser.click("#new-recovery-codes", "dialog .main");
    assertThat(browser.property("#recovery-codes", "value")).hasLineCount(10).doesNotContain(codes);
    browser.click("#codes-saved");
    browser.awaitText("#second-factor-said", "You have new recovery codes.");
    browser.click("#turn-off-factor", "dialog .main");
    browser.find("#turn-on-factor");
  }

  @Test
  void a_manager_must_turn_it_on_and_an_operator_resets_it() {
    Workers.account(home, "Otto", "OPERATOR");
    Workers.employ(home, "Marta", "MANAGER");
    Workers.logIn(browser, home + "/kitchen#/account", "Otto");
    browser.visit(access);
    browser.awaitText("[data-person=Marta]", "No second factor");
    browser.click("#factor-required", "#save-factor-rule");
    browser.awaitText("#factor-rule-said", "Saved.");
    browser.picture("second-factor-rule");

    logInAgain("Marta");
    Workers.awaitStatus(browser, "#must-enrol", "The owner requires a second factor");
    browser.visit(home + "/kitchen#/staff/" + Customer.RESTAURANT);
    browser.awaitShown("Your role is Manager.");
    browser.visit(access);
    browser.awaitText("h1", "Turn on the second factor");
    browser.find("#turn-on-factor");
    Workers.look(browser, "a manager without a second factor");
    browser.picture("second-factor-required");
    browser.click("#turn-on-factor");
    browser.type("#new-factor-code", codeOf(shownSecret()), Keys.ENTER);
    browser.find("#recovery-codes");
    // The old session has ended, but orders still arrive, and a new view leaves the codes in place.
    Workers.order(home, Workers.session(home, "Otto"));
    Workers.awaitStatus(browser, "#calling", "order");
    browser.run(
        "location.hash = '#/staff/' + arguments[0]; location.hash = '#/access/' + arguments[0]",
        Customer.RESTAURANT);
    browser.click("#codes-saved");
    browser.awaitText("[data-person=Marta]", "Has a second factor");
    Workers.awaitNoStatus(browser, "#must-enrol");

    logInAgain("Otto");
    browser.awaitText(".who", "Otto");
    browser.visit(home + "/office#/find?q=Marta");
    browser.click("[data-do=reset-factor]", "dialog .main");
    browser.awaitText("#accounts", "Marta can now log in with the password");
    assertThat(Workers.session(home, "Marta")).isNotEmpty();
  }

  @Test
  void on_the_day_after_an_upgrade_the_office_says_that_it_waits(@TempDir Path other)
      throws Exception {
    try (RunningCluster waiting =
        new RunningCluster(() -> other, 1, 1).atLevel(FeatureLevel.FLOOR).started()) {
      String site = waiting.frontEnd(1);
      browser.keepTimeWith(waiting.clock());
      Workers.account(site, "Otto", "OPERATOR");
      Workers.logIn(browser, site + "/office#/account", "Otto");
      browser.awaitShown("You can turn on a second factor once the update has finished.");
      assertThat(browser.isShown("#second-factor")).isFalse();
      browser.visit(site + "/kitchen#/access/" + Customer.RESTAURANT);
      browser.find("#people");
      assertThat(browser.count("#factor-rule")).isZero();
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private AppSecret shownSecret() {
    return AppSecret.parse(browser.property("#second-factor-secret", "value")).orElseThrow();
  }

  /** Goes as far as the password. */
  private void logInAgain(String name) {
    browser.visit(home + "/kitchen#/account");
    browser.click(".who button");
    browser.type("input[name=name]", name);
    browser.type("input[name=password]", Workers.PASSWORD, Keys.ENTER);
  }

  private String scanned(String css) throws Exception {
    byte[] png = browser.find(css).getScreenshotAs(OutputType.BYTES);
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
    int width = image.getWidth();
    int height = image.getHeight();
    int[] pixels = image.getRGB(0, 0, width, height, null, 0, width);
    RGBLuminanceSource light = new RGBLuminanceSource(width, height, pixels);
    return new QRCodeReader().decode(new BinaryBitmap(new HybridBinarizer(light))).getText();
  }

  private static String codeOf(AppSecret phone) {
    return phone.codeAt(AppSecret.stepAt(cluster.clock().millis()));
  }

  private void pass(Duration time) {
    cluster.setTimeOfDay(cluster.clock().instant().plus(time));
    browser.keepTimeWith(cluster.clock());
  }
}
