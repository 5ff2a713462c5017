package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import grapevine.client.text.AccessText;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands that end all of an account's sessions, and the answer to the question that follows.
 */
@NullMarked
final class PasswordCommands {
  private record PasswordChange(String oldPassword, String password, @Nullable String code) {}

  private record Logout(String password, @Nullable String code) {}

  private PasswordCommands() {}

  @Command(
      name = "password",
      description = "Change your password. This logs you out everywhere else.",
      footer = {
        "  grapevine account password",
        "  grapevine account password --password-file old --new-password-file new",
        "",
        "It then lists what keeps working and should be checked, such as your email",
        "address and the people to whom you have given access."
      })
  static void password(
      @Mixin PasswordOptions password,
      @Option(
              names = "--new-password-file",
              paramLabel = "FILE",
              description = "Read the new password from the first line of FILE. Default: a prompt.")
          @Nullable Path newFile,
      @Mixin CodeOption code,
      @Mixin ApiWriteMixin call) {
    call.run(
        api -> {
          Request request = Request.put("/v1/password").withKey(call.announceKey());
          String old = password.read(call.terminal(), false);
          String next =
              newFile != null
                  ? PasswordOptions.fromFile(newFile, "new password")
                  : PasswordOptions.asked(
                      call.terminal(), "New password", true, "give --new-password-file");
          return api.sendWithCode(
              code.given(),
              typed -> request.withJson(JsonCodec.write(new PasswordChange(old, next, typed))));
        },
        (screen, answer) ->
            AccessText.toCheck(
                screen, "Your password is changed. You are logged out everywhere else.", answer));
  }

  @Command(
      name = "logout-others",
      description = "Log out everywhere else. You stay logged in here.",
      footer = {
        "  grapevine account logout-others",
        "  grapevine account logout-others --password-file ann.txt --code 123456"
      })
  static void logOutOthers(
      @Mixin PasswordOptions password, @Mixin CodeOption code, @Mixin ApiWriteMixin call) {
    call.run(
        api -> {
          Request request = Request.post("/v1/sessions/others").withKey(call.announceKey());
          String secret = password.read(call.terminal(), false);
          return api.sendWithCode(
              code.given(), typed -> request.withJson(JsonCodec.write(new Logout(secret, typed))));
        },
        (screen, answer) ->
            AccessText.toCheck(screen, "You are logged out everywhere else.", answer));
  }

  @Command(
      name = "keep-email",
      description = "Confirm that your email address is yours, so that it gets reset links again.",
      footerHeading = "%nExample:%n",
      footer = {
        "  grapevine account keep-email ann@example.org",
        "",
        "A new password, and logging out everywhere else, ask for this."
      })
  static void keepEmail(
      @Parameters(index = "0", paramLabel = "ADDRESS", description = "The account's address.")
          String address,
      @Mixin ApiWriteMixin call) {
    call.confirm(
        Request.post("/v1/email/kept").withJson(JsonCodec.write("email", address)),
        answer -> "Your email address stays.");
  }
}
