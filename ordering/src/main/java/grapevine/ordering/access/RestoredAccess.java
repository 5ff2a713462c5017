package grapevine.ordering.access;

import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.state.CommittedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a restore has done to the shop's access, and the words in which it tells the operator.
 *
 * @param staffWithoutPassword the names of the operators, owners and staff who need a reset
 * @param othersWithoutPassword how many customers and couriers need one
 * @param withoutSecondFactor the names of all accounts whose second factor needs a reset
 * @param ownerless the ids of the restaurants whose owner was removed, and that have none now
 * @param isListComplete false for an old backup, whose shop did not list its removals
 */
public record RestoredAccess(
    List<Repeated> repeated,
    List<String> staffWithoutPassword,
    int othersWithoutPassword,
    List<String> withoutSecondFactor,
    List<String> ownerless,
    boolean hasDeletedOperator,
    boolean isListComplete) {
  /**
   * @param name of the tablet, or of the person at work, or the id of the restaurant with the
   *     Stripe account; null for anything and anybody else
   */
  public record Repeated(Removal.Kind kind, @Nullable String name) {}

  static RestoredAccess of(
      List<Removal> listed, List<Removal> repeated, boolean isListComplete, CommittedState state)
      throws CommittedState.Outdated {
    FactReader facts = new FactReader(state, false);
    List<Repeated> named = new ArrayList<>();
    List<String> ownerless = new ArrayList<>();
    boolean hasDeletedOperator = false;
    for (Removal removal : repeated) {
      named.add(new Repeated(removal.kind(), nameOf(removal, facts).orElse(null)));
      if (removal.kind() == Removal.Kind.OWNER && facts.ownerOf(removal.id()).isEmpty()) {
        ownerless.add(removal.id());
      }
      hasDeletedOperator |=
          removal.kind() == Removal.Kind.ACCOUNT
              && facts.account(removal.id()).filter(it -> it.role() == Role.OPERATOR).isPresent();
    }
    // All listed ones count, because an earlier restore may have taken the password.
    List<Account> locked = new ArrayList<>();
    List<String> withoutSecondFactor = new ArrayList<>();
    for (Removal removal : listed) {
      if (removal.kind() == Removal.Kind.PASSWORD) {
        facts.account(removal.id()).filter(Account::needsPasswordReset).ifPresent(locked::add);
      } else if (removal.kind() == Removal.Kind.SECOND_FACTOR) {
        facts
            .account(removal.id())
            .filter(it -> it.secondFactor().filter(factor -> factor.secret() == null).isPresent())
            .ifPresent(account -> withoutSecondFactor.add(account.name()));
      }
    }
    List<String> staff =
        locked.stream().filter(RestoredAccess::isAtWork).map(Account::name).sorted().toList();
    return new RestoredAccess(
        named,
        staff,
        locked.size() - staff.size(),
        withoutSecondFactor,
        ownerless,
        hasDeletedOperator,
        isListComplete);
  }

  /** One line for each kind of removal that was repeated, below a heading. */
  public List<String> removalLines() {
    List<String> lines = new ArrayList<>();
    for (Removal.Kind kind : Removal.Kind.values()) {
      List<Repeated> ofKind = repeated.stream().filter(it -> it.kind == kind).toList();
      String names =
          ofKind.stream()
              .flatMap(it -> Optional.ofNullable(it.name).stream())
              .distinct()
              .collect(Collectors.joining(", "));
      if (!ofKind.isEmpty()) {
        lines.add(
            "  %s: %d%s"
                .formatted(words(kind), ofKind.size(), names.isEmpty() ? "" : " (" + names + ")"));
      }
    }
    if (!lines.isEmpty()) {
      lines.add(0, "Access that was removed after this backup, and was removed again:");
    }
    return lines;
  }

  /**
   * What the operator has to do, so that nobody who belongs to the shop is locked out.
   *
   * @param resetCommand gives the command that prints a reset link for the account with this name
   * @param factorCommand gives the command that resets the second factor of such an account
   * @param operatorCommand the command that prints an invitation for an operator
   */
  public List<String> recoveryLines(
      UnaryOperator<String> resetCommand,
      UnaryOperator<String> factorCommand,
      String operatorCommand) {
    List<String> lines = new ArrayList<>();
    if (!staffWithoutPassword.isEmpty()) {
      lines.add(
          "These people changed their password after the backup, so neither the old nor the new one works. Once the shop runs, each command prints a link that sets a password:");
      staffWithoutPassword.forEach(name -> lines.add("  " + resetCommand.apply(name)));
    }
    if (othersWithoutPassword > 0) {
      lines.add(
          "Customers and couriers who have to reset their password, with 'Forgot your password?' or a link from the office: "
              + othersWithoutPassword);
    }
    if (!withoutSecondFactor.isEmpty()) {
      lines.add(
          "These people set up a second factor after the backup, so no code works for them. Once the shop runs, each command removes one. Its owner then logs in with the password, and sets it up again:");
      withoutSecondFactor.forEach(name -> lines.add("  " + factorCommand.apply(name)));
    }
    if (hasDeletedOperator) {
      lines.add(
          "An operator's account was deleted again. If no operator is left, this prints a link that creates one: "
              + operatorCommand);
    }
    if (!ownerless.isEmpty()) {
      lines.add(
          "These restaurants have no owner now. Give them one in the office: "
              + String.join(", ", ownerless));
    }
    return lines;
  }

  /** A removal does not wait for a backup, so the list can lack the last ones. */
  public String requestToCheck() {
    return """
        Everybody has to log in again, and to turn their notifications on again. Paired tablets go on. Whoever has a second factor needs new recovery codes.
        Access that was removed after %s backup is back. Ask each owner to check Settings > Access in the kitchen (/kitchen), and to repeat any change of a password, an email address or a second factor since then.
        In the office, check the Stripe key, the Stripe accounts, the mail server, the destination of backups and the ping URL."""
        .formatted(isListComplete ? "the newest" : "this");
  }

  private static Optional<String> nameOf(Removal removal, FactReader facts)
      throws CommittedState.Outdated {
    if (removal.kind() == Removal.Kind.STRIPE_ACCOUNT) {
      return Optional.of(removal.id());
    }
    if (removal.kind() == Removal.Kind.TABLET) {
      return facts.tablet(removal.id()).map(Tablet::name).filter(name -> !name.isEmpty());
    }
    return facts
        .account(removal.id())
        .filter(account -> !account.hasLostName())
        .filter(account -> removal.kind() == Removal.Kind.ROLE || isAtWork(account))
        .map(Account::name);
  }

  private static boolean isAtWork(Account account) {
    return account.role().canOwn() || !account.standingOrFirst().jobs().isEmpty();
  }

  private static String words(Removal.Kind kind) {
    return switch (kind) {
      case TABLET -> "tablets";
      case WEBHOOK -> "webhooks";
      case PIN -> "replaced PINs";
      case ROLE -> "staff who were dismissed or demoted";
      case PASSWORD -> "replaced passwords";
      case SESSIONS -> "logins of people who logged out everywhere";
      case ACCOUNT -> "accounts";
      case OWNER -> "earlier owners of restaurants";
      case COURIER_APPROVAL -> "approvals of couriers";
      case CLUSTER_KEY -> "revoked kits, with the tablets and PINs of their time";
      case CUSTOMER_BLOCK -> "blocks of customers that were made or lifted";
      case ADDRESS_QUESTION -> "questions about email addresses that were asked or answered";
      case EMAIL_ADDRESS -> "replaced or removed email addresses, which people must enter again";
      case MAIL_SERVER ->
          "replaced or removed mail servers (no email goes out until you connect one in the office)";
      case STRIPE_KEY ->
          "replaced or removed Stripe keys (connect Stripe in the office, and switch online payments on again; until then, no lost payment is found)";
      case PUBLIC_URL ->
          "replaced public addresses (serve sets its own; otherwise no email goes out until you enter one in the office)";
      case PING_URL -> "replaced or removed ping URLs (enter yours again in the office)";
      case MAP_SERVICES -> "replaced or removed map services (turn them on again in the office)";
      case OPEN_DELIVERIES -> "deliveries that were open to all approved couriers";
      case STRIPE_ACCOUNT ->
          "restaurants whose Stripe account was set (if it differs from the backup's, enter it again in the office)";
      case SECOND_FACTOR -> "second factors that were set up, replaced or removed";
      case SECOND_FACTOR_RULE -> "changes of whether managers need a second factor";
    };
  }
}
