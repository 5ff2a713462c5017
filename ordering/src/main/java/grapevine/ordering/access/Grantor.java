package grapevine.ordering.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.Viewer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The login that grants or keeps access. A front end trusts a session for a few seconds, so the
 * decision checks it again. Otherwise somebody could pair a tablet just after their dismissal, and
 * the owner would never be asked about it.
 *
 * @param passwordTurn as in {@link Session}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Grantor(String accountId, String sessionId, @Nullable Integer passwordTurn) {
  public Grantor {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.required("sessionId", sessionId, Bounds.ID_CHARS);
  }

  public static Grantor of(Session session) {
    return new Grantor(session.accountId(), session.id(), session.passwordTurn());
  }

  /**
   * @param restaurantId null if the session only has to be valid
   */
  boolean stillMay(Permission permission, @Nullable String restaurantId, ForcedState state) {
    Optional<Viewer> viewer =
        AccountStorageSchema.<RuntimeException>living(state::find, accountId)
            .map(fact -> fact.toAccount(accountId))
            .filter(account -> !account.standingOrFirst().hasEnded(sessionId, passwordTurn))
            .map(
                account ->
                    new Viewer(
                        account.customerId(),
                        accountId,
                        account.role(),
                        new AccountPermissions(account.standingOrFirst().jobs(), false)));
    if (viewer.isEmpty() || restaurantId == null) {
      return viewer.isPresent();
    }
    String owner =
        AccountStorageSchema.<RuntimeException>owner(state::find, restaurantId).orElse(null);
    return viewer.get().may(permission, restaurantId, owner);
  }
}
