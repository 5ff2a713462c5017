package grapevine.ordering.accounts;

import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema.AccountFact;
import grapevine.ordering.grants.Removal;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Takes from a restored account the sessions and the password that it replaced after the backup.
 */
@NullMarked
public final class ReplacedLogins {
  private ReplacedLogins() {}

  /**
   * The removal holds no hash of the new password. So after a removal of its password, the account
   * has none until it is reset.
   */
  public static void end(Removal removal, ForcedState state) {
    AccountFact account =
        AccountStorageSchema.<RuntimeException>living(state::find, removal.id()).orElse(null);
    if (account == null) {
      return;
    }
    AccountGrants before = account.standingOrFirst();
    // The turn must rise even if the removal comes from a shop that this data has replaced.
    int turn =
        Math.max(before.passwordTurn() + 1, Objects.requireNonNullElse(removal.passwordTurn(), 0));
    AccountFact next = account.with(before.withPasswordTurn(turn, removal.remains()));
    state.keep(
        AccountStorageSchema.accountKey(removal.id()),
        removal.kind() == Removal.Kind.PASSWORD ? next.withoutPassword() : next);
  }
}
