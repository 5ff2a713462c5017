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
import java.util.function.Predicate;

/** Formats an API error: its title, its detail, and advice for the user. */
public final class ProblemText {
  /** What to do in the terminal, where the server's detail does not say it. */
  private static final Map<String, String> ADVICE =
      Map.ofEntries(
          Map.entry(
              "POSTCODE_UNKNOWN", "Without ./launch.sh --live, a demo knows only some towns."),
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
          Map.entry("QUARTER_FULL", "Nothing was ordered. Choose another time."),
          Map.entry(
              "LOGIN_REQUIRED",
              "You need an account for this, so log in first: grapevine login NAME"),
          Map.entry("ITEM_UNKNOWN", "Find the dish's id with: grapevine menu RESTAURANT"),
          Map.entry("ILLEGAL_MOVE", "Check the order's status with: grapevine show ORDER"),
          Map.entry(
              "NOT_ALLOWED",
              "See who you are with: grapevine whoami; log in with: grapevine login NAME"),
          Map.entry(
              "PASSWORD_REQUIRED",
              "Nothing was changed. This needs a password that was given in the last ten minutes. Log in again with 'grapevine login NAME', adding --code CODE if the account has a second factor, and repeat the command."),
          Map.entry(
              "CODE_REQUIRED",
              "This needs the code from your authenticator app, or a recovery code. In a terminal, the command asks for it."),
          Map.entry("SECOND_FACTOR_REQUIRED", "Turn yours on with: grapevine second-factor on"),
          Map.entry("SESSION_INVALID", "Log in again with: grapevine login NAME"),
          Map.entry("SESSION_EXPIRED", "Log in again with: grapevine login NAME"),
          Map.entry(
              "ACCOUNT_UNKNOWN", "Operators can list the accounts with: grapevine account list"),
          Map.entry("UNREACHABLE", "Check that Grapevine is running (./launch.sh --status)."),
          Map.entry(ReplicaAdmin.UNREACHABLE, "Check that the replica manager is running."));

  /** Further advice, for those commands that have its option. */
  private static final Map<String, OptionAdvice> OPTION_ADVICE =
      Map.of(
          "QUARTER_FULL",
          new OptionAdvice("--at", "Give it as in --at 18:45."),
          "PASSWORD_REQUIRED",
          new OptionAdvice("--cluster-key", "An operator's script can give --cluster-key instead."),
          "CODE_REQUIRED",
          new OptionAdvice("--code", "Add --code CODE in a script."),
          "UNREACHABLE",
          new OptionAdvice("--front-end", "Or give another --front-end."),
          ReplicaAdmin.UNREACHABLE,
          new OptionAdvice("--url", "Or give a different one with --url."),
          "NOT_AN_ANSWER",
          new OptionAdvice("--front-end", "Check the address in --front-end."));

  private record OptionAdvice(String option, String text) {}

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

  /** For a problem inside an interactive command, which offers its own way to try again. */
  public static List<String> lines(Screen screen, GrapevineException problem) {
    return lines(screen, problem, "--front-end"::equals);
  }

  /**
   * @param hasOption whether the failed command has an option, which the advice may then name
   */
  public static List<String> lines(
      Screen screen, GrapevineException problem, Predicate<String> hasOption) {
    String detail =
        ServerAdvice.inTerminalWords(
            TextSanitizer.clean(problem.detail()), hasOption.test("--cluster-key"));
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
              "Dishes were added on two devices at once, so the lines have moved, and nothing was done. Count them again in grapevine show ORDER"
                  + (hasOption.test("--amendments")
                      ? ", and give the number of amendments that it prints with --amendments."
                      : ".")));
    } else if (!detail.isBlank() && !DETAIL_FOR_PROGRAMS.contains(problem.code())) {
      lines.addAll(screen.wrap(detail));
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
    if (problem.code().equals("OUTCOME_UNKNOWN")
        && problem.key().isPresent()
        && hasOption.test("--key")) {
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
    } else if (details.suggestion().isEmpty()) {
      String advice = advice(problem.code(), hasOption);
      lines.addAll(advice.isEmpty() ? List.of() : screen.wrap(advice));
    }
    return lines;
  }

  private static String advice(String code, Predicate<String> hasOption) {
    OptionAdvice more = OPTION_ADVICE.get(code);
    boolean isMoreUseful = more != null && hasOption.test(more.option);
    return (ADVICE.getOrDefault(code, "") + (isMoreUseful ? " " + more.text : "")).strip();
  }
}
