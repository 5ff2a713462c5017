package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Connection;
import grapevine.client.text.SecondFactorText;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the codes of an authenticator app, which a login needs beside the password. */
@NullMarked
final class SecondFactorCommand {
  private static final String PATH = "/v1/second-factor";

  private record Enrolment(String secret, String code) {}

  private SecondFactorCommand() {}

  @Command(
      name = "second-factor",
      description = "Protect your account with codes from an authenticator app.",
      footer = {"  grapevine second-factor on", "  grapevine second-factor status"})
  static void secondFactor(@Mixin CommandContext user) {
    user.askForSubcommand(
        "choose status, on, secret, recovery-codes, off, reset or require, as in: grapevine second-factor on");
  }

  @Command(
      name = "status",
      description = "Show whether your second factor is on, and how many recovery codes are left.",
      footer = {"  grapevine second-factor status", "  grapevine second-factor status --json"})
  static void status(@Mixin ApiCallMixin call) {
    call.read(Request.get(PATH), SecondFactorText::status);
  }

  @Command(
      name = "on",
      description = "Turn your second factor on, or move it to another phone.",
      footer = {
        "  grapevine second-factor on",
        "  grapevine second-factor on --secret-file secret.txt --code 123456",
        "",
        "It shows a secret for your app, asks for the app's code, and prints your",
        "recovery codes. You are then logged out everywhere else. A script gets the",
        "secret from 'grapevine second-factor secret', and gives both options."
      })
  static void on(
      @Option(
              names = "--secret-file",
              paramLabel = "FILE",
              description = "Read the secret from the first line of FILE. Default: a new one.")
          @Nullable Path secretFile,
      @Option(
              names = "--code",
              paramLabel = "CODE",
              description = "The app's code for the secret in --secret-file.")
          @Nullable String code,
      @Mixin ApiWriteMixin call) {
    if (secretFile != null && code != null) {
      String secret = PasswordOptions.fromFile(secretFile, "secret").strip();
      call.write(enrolment(secret, code), SecondFactorText::turnedOn);
    } else if (secretFile == null && code == null && call.terminal().canAsk()) {
      call.run(api -> enrolPerson(api, call), SecondFactorText::turnedOn);
    } else {
      throw new UsageException(
          "give both --secret-file and --code, or use a terminal and give neither");
    }
  }

  private static ApiResponse enrolPerson(Connection api, CommandContext user) {
    ApiResponse offered = api.send(newSecret());
    // With --json, the standard output has only the last answer.
    SecondFactorText.secret(user.screen(), offered).forEach(user.screen().err()::println);
    String secret = offered.as(SecondFactorText.Secret.class).secret();
    String code =
        user.terminal()
            .askSecret("Code that the app shows: ")
            .orElseThrow(() -> new UsageException("no code, so nothing was changed"));
    try {
      return api.sendWithCode(code, typed -> enrolment(secret, typed));
    } catch (GrapevineException e) {
      // The usual advice does not fit: this command would make another secret, whatever its key.
      throw e.code().equals("OUTCOME_UNKNOWN")
          ? new GrapevineException(
              e.status(),
              e.code(),
              e.title(),
              "Keep the new entry in your app, and log in again. If that takes its code, the second factor is on: then run 'grapevine second-factor recovery-codes'.")
          : e;
    }
  }

  private static Request newSecret() {
    return Request.post(PATH + "/secrets").withoutKey();
  }

  private static Request enrolment(String secret, String code) {
    return Request.put(PATH).withJson(JsonCodec.write(new Enrolment(secret, code)));
  }

  @Command(
      name = "secret",
      description = "Print a new secret for 'second-factor on --secret-file'. It changes nothing.",
      footer = {"  grapevine second-factor secret", "  grapevine second-factor secret --json"})
  static void secret(@Mixin ApiCallMixin call) {
    call.read(newSecret(), SecondFactorText::secret);
  }

  @Command(
      name = "recovery-codes",
      description = "Replace your recovery codes, and print the new ones.",
      footerHeading = "%nExample:%n",
      footer = {"  grapevine second-factor recovery-codes"})
  static void recoveryCodes(@Mixin ApiWriteMixin call) {
    call.write(Request.post(PATH + "/recovery-codes"), SecondFactorText::recoveryCodes);
  }

  @Command(
      name = "off",
      description = "Turn your second factor off.",
      footerHeading = "%nExample:%n",
      footer = {"  grapevine second-factor off"})
  static void off(@Mixin ApiWriteMixin call) {
    call.confirm(Request.delete(PATH), answer -> "Your second factor is off.");
  }

  @Command(
      name = "reset",
      description = "Remove the second factor of somebody who has lost it (operators only).",
      footer = {
        "  grapevine second-factor reset ann",
        "  grapevine second-factor reset boss --cluster-key data/cluster.key",
        "",
        "Their sessions end, and their password is then enough, so be sure who asks.",
        "On a machine of a shop, 'grapevine serve --reset-second-factor' does the same."
      })
  static void reset(
      @Parameters(index = "0", paramLabel = "NAME", description = "The account's name.")
          String name,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    call.confirm(
        operator.authorise(Request.delete("/v1/accounts/{name}/second-factor", name)),
        answer -> name + " has no second factor now, and logs in with the password alone.");
  }

  @Command(
      name = "require",
      description = "Show or set whether your restaurant's managers need a second factor.",
      footer = {
        "  grapevine second-factor require RESTAURANT",
        "  grapevine second-factor require RESTAURANT --of managers",
        "  grapevine second-factor require RESTAURANT --of nobody"
      })
  static void require(
      @Option(names = "--of", paramLabel = "WHOM", description = "managers or nobody.")
          @Nullable String whom,
      @Mixin RestaurantSettingMixin setting) {
    if (whom != null && !whom.matches("(?i)managers|nobody")) {
      throw new UsageException("--of must be managers or nobody");
    }
    setting.showOrChange(
        "second-factor",
        now ->
            Optional.ofNullable(whom)
                .map(given -> new SecondFactorText.Requirement(given.equalsIgnoreCase("managers")))
                .map(JsonCodec::write),
        SecondFactorText::requirement);
  }
}
