package grapevine.client.text;

import grapevine.api.GrapevineException;
import grapevine.client.admin.ReplicaAdmin;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.Quote;
import grapevine.client.json.TextSanitizer;
import grapevine.common.region.Country;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Formats an API error: its title, its detail, and advice for the user. */
public final class ProblemText {
  /** What to do in the terminal, where the server's detail does not say it. */
  private static final Map<String, String> ADVICE =
      Map.ofEntries(
          Map.entry("POSTCODE_UNKNOWN", "Without --live, a cluster knows only some towns."),
          Map.entry(
              "RESTAURANT_UNKNOWN", "List restaurants with: grapevine restaurants --postcode P"),
          Map.entry(
              "ORDER_UNKNOWN",
              "Give the id (o-...) that grapevine orders or grapevine inbox lists."),
          Map.entry("PARAMETER_INVALID", "--help lists what is allowed."),
          Map.entry(
              "PRICE_CHANGED", "Nothing was ordered. Order again if you agree to the new price."),
          Map.entry(
              "NOT_ORDERABLE",
              "Nothing was ordered. Change the basket as listed. For the ids of dishes: grapevine menu ID"),
          Map.entry(
              "IDEMPOTENCY_KEY_REUSED",
              "This idempotency key belongs to another order; use a new one."),
          Map.entry(
              "QUARTER_FULL", "Nothing was ordered. Choose another time, as with --at 18:45."),
          Map.entry("LOGIN_REQUIRED", "You need an account for this: log in first."),
          Map.entry("ITEM_UNKNOWN", "Find the dish's id with: grapevine menu RESTAURANT"),
          Map.entry("ILLEGAL_MOVE", "Check the order's status with: grapevine show ORDER"),
          Map.entry(
              "NOT_ALLOWED",
              "See who you are with: grapevine whoami; log in with: grapevine login NAME"),
          Map.entry(
              "PASSWORD_REQUIRED",
              "Nothing was changed. This needs a password that was given in the last ten minutes. Log in again with 'grapevine login NAME', adding --code CODE if the account has a second factor, and repeat the command. If the command has --cluster-key, an operator's script can give that instead."),
          Map.entry(
              "CODE_REQUIRED",
              "Add --code CODE, with the code from your authenticator app or a recovery code."),
          Map.entry("SECOND_FACTOR_REQUIRED", "Turn yours on with: grapevine second-factor on"),
          Map.entry("SESSION_INVALID", "Log in again with: grapevine login NAME"),
          Map.entry("SESSION_EXPIRED", "Log in again with: grapevine login NAME"),
          Map.entry(
              "ACCOUNT_UNKNOWN", "Operators can list the accounts with: grapevine account list"),
          Map.entry(
              "UNREACHABLE",
              "Check that Grapevine is running (./launch.sh --status), or give another --front-end."),
          Map.entry(
              ReplicaAdmin.UNREACHABLE,
              "Check that the replica manager is running, or give a different one with --url."),
          Map.entry("NOT_AN_ANSWER", "Check the address in --front-end."));

  /** The server's detail for these tells a programmer the same as the advice, in HTTP's terms. */
  private static final Set<String> DETAIL_FOR_PROGRAMS =
      Set.of(
          "CODE_REQUIRED",
          "IDEMPOTENCY_KEY_REUSED",
          "ITEM_UNKNOWN",
          "NOT_ORDERABLE",
          "PASSWORD_REQUIRED",
          "PRICE_CHANGED",
          "QUARTER_FULL",
          "RESTAURANT_UNKNOWN",
          "SESSION_EXPIRED",
          "SESSION_INVALID");

  /**
   * The fields that only some API errors have. {@code quote} is null unless the price has changed.
   */
  record Details(
      List<Quote.Issue> issues,
      List<SlotText.Slot> slots,
      Quote quote,
      String suggestion,
      String reason,
      String pointer) {
    static Details of(GrapevineException problem) {
      try {
        return JsonCodec.read(problem.json(), Details.class);
      } catch (GrapevineException e) {
        return JsonCodec.read("{}", Details.class); // a proxy may answer with any JSON
      }
    }
  }

  private ProblemText() {}

  /** Whether concurrent amendments have moved a line that the request names. */
  public static boolean haveLinesMoved(GrapevineException problem) {
    return problem.code().equals("ORDER_CHANGED")
        && Details.of(problem).pointer().equals("/shown/amendments");
  }

  public static List<String> lines(Screen screen, GrapevineException problem) {
    Details details = Details.of(problem);
    List<String> lines = new ArrayList<>();
    lines.add(
        screen.bad(
            TextSanitizer.clean(problem.title())
                + " ("
                + TextSanitizer.clean(problem.code())
                + ")"));
    if (haveLinesMoved(problem)) {
      lines.addAll(
          screen.wrap(
              "Dishes were added on two devices at once, so the lines have moved, and nothing was done. Count them again in grapevine show ORDER, and give the number of amendments that it prints with --amendments."));
    } else if (!problem.detail().isBlank() && !DETAIL_FOR_PROGRAMS.contains(problem.code())) {
      lines.addAll(screen.wrap(TextSanitizer.clean(problem.detail())));
    }
    for (Quote.Issue issue : details.issues()) {
      lines.add("- " + screen.formats().withSymbol(issue.detail()) + " (" + issue.code() + ")");
    }
    if (!details.slots().isEmpty()) {
      lines.addAll(screen.wrap("Free: " + SlotText.times(screen.formats(), details.slots())));
    }
    if (details.quote() != null) {
      lines.addAll(QuoteText.lines(screen, details.quote()));
    }
    if (problem.code().equals("OUTCOME_UNKNOWN") && problem.key().isPresent()) {
      lines.addAll(screen.wrap("Retry with the same key. The request will not be applied twice:"));
      lines.add("  --key " + problem.key().orElseThrow());
    } else if (problem.code().equals("POSTCODE_INVALID") && details.suggestion().isEmpty()) {
      Country country = screen.formats().region().conventions();
      // Where an area will do, the problem's detail has said so.
      if (!country.hasNamedAreas()) {
        String called = country.postcode().called().split(" ", 2)[1];
        lines.addAll(
            screen.wrap(
                "Give a full " + called + ", such as " + country.postcode().example() + "."));
      }
    } else if (ADVICE.containsKey(problem.code()) && details.suggestion().isEmpty()) {
      lines.addAll(screen.wrap(ADVICE.get(problem.code())));
    }
    return lines;
  }
}
