package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Formats the answers about an account's second factor. */
@NullMarked
public final class SecondFactorText {
  /** What an authenticator app needs. */
  public record Secret(String secret, String uri) {}

  /** A restaurant's rule, as it is read and written. */
  public record Requirement(boolean requiredOfManagers) {}

  private record Status(
      boolean enrolled, String enrolledAt, int recoveryCodesLeft, boolean required) {}

  private record RecoveryCodes(List<String> recoveryCodes) {}

  private SecondFactorText() {}

  public static List<String> status(Screen screen, ApiResponse answer) {
    Status status = answer.as(Status.class);
    List<String> lines = new ArrayList<>();
    if (status.enrolled()) {
      lines.add(screen.good("On since " + status.enrolledAt()));
      lines.add("Recovery codes left: " + status.recoveryCodesLeft());
    } else {
      lines.addAll(screen.wrap("Off. Turn it on with: grapevine second-factor on"));
    }
    if (status.required()) {
      lines.addAll(screen.wrap("A restaurant that you manage requires it."));
    }
    return lines;
  }

  public static List<String> secret(Screen screen, ApiResponse answer) {
    Secret secret = answer.as(Secret.class);
    List<String> lines = new ArrayList<>(QrCodeText.lines(screen, secret.uri()));
    lines.addAll(
        screen.wrap(
            lines.isEmpty()
                ? "Add this secret to your authenticator app."
                : "Scan this with your authenticator app, or type the secret into it."));
    lines.add("Secret: " + secret.secret());
    lines.add("URI: " + secret.uri());
    return lines;
  }

  public static List<String> turnedOn(Screen screen, ApiResponse answer) {
    List<String> lines =
        new ArrayList<>(
            AccessText.toCheck(
                screen, "Your second factor is on. You are logged out everywhere else.", answer));
    lines.addAll(recoveryCodes(screen, answer));
    return lines;
  }

  public static List<String> recoveryCodes(Screen screen, ApiResponse answer) {
    List<String> lines =
        new ArrayList<>(
            screen.wrap(
                "Keep these recovery codes away from your phone; they are not shown again. Each works once in place of a code. Earlier ones no longer work."));
    answer.as(RecoveryCodes.class).recoveryCodes().forEach(code -> lines.add("  " + code));
    return lines;
  }

  public static List<String> requirement(Screen screen, ApiResponse answer) {
    return screen.wrap(
        answer.as(Requirement.class).requiredOfManagers()
            ? "Managers need a second factor. Without one, they can do only a cook's work."
            : "Managers need no second factor.");
  }
}
