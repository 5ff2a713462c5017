package grapevine.client.text;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Puts a server's advice into the terminal's words. The server writes for programs, so it names
 * routes, headers and fields, where a person at a terminal needs a command.
 */
@NullMarked
final class ServerAdvice {
  private record Rewording(Pattern ofServer, String inTerminal) {}

  /** Applied in this order. Where a sentence is removed, {@link ProblemText} has its own advice. */
  private static final List<Rewording> REWORDINGS =
      List.of(
          reword("Log in (again )?with POST /v1/sessions[^.]*\\.", ""),
          reword("Set one up with PUT /v1/second-factor[^.]*\\.", ""),
          reword("Repeat the same request with the same Idempotency-Key\\.[^.]*\\.", ""),
          reword("Repeat the request with the same Idempotency-Key", "Try again"),
          reword(",? with a new idempotency key", ""),
          reword("Send the same Grapevine-Guest header or session", "Use the login or session"),
          reword(
              "Send the cluster's credential as a bearer token[^ ]* see \\S+",
              "Check the cluster key."),
          reword("Correct the request field that 'pointer' [^.]*", "Correct the value"),
          reword("The field 'reason' says why the file was refused\\.", ""),
          reword("Fetch the order again: 'status' [^.]*\\.", ""),
          reword("payment methods listed in 'paymentMethods'", "restaurant's payment methods"),
          reword("Request at most the amount in 'leftPence'", "Refund at most what is left"),
          reword(
              "Request the first page of the list again, without 'cursor'",
              "Begin again at its first page"),
          reword(
              "The credential in Grapevine-Credential is wrong.*",
              "This is not the cluster's key."),
          reword("the response to POST /v1/erasures", "'grapevine account erase'"),
          reword("POST /v1/second-factor/secrets", "'grapevine second-factor secret'"),
          reword("GET /v1/cluster(?![/\\w])", "'grapevine cluster'"),
          reword("GET /v1/orders(?![/\\w])", "'grapevine orders'"),
          // A route without a command of its own can still be called.
          reword(
              "(?<!grapevine api )\\b((GET|POST|PUT|DELETE) /(v1/|openapi)\\S*[\\w}])",
              "'grapevine api $1'"));

  private static final Pattern OR_CREDENTIAL =
      Pattern.compile(", or send the cluster's credential in Grapevine-Credential");

  private ServerAdvice() {}

  static String inTerminalWords(String detail, boolean takesClusterKey) {
    String text =
        OR_CREDENTIAL.matcher(detail).replaceAll(takesClusterKey ? ", or give --cluster-key" : "");
    for (Rewording each : REWORDINGS) {
      text = each.ofServer.matcher(text).replaceAll(each.inTerminal);
    }
    return text.strip();
  }

  private static Rewording reword(String ofServer, String inTerminal) {
    return new Rewording(Pattern.compile(ofServer), inTerminal);
  }
}
