package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.ErasedValues;
import java.util.Optional;

/**
 * A user account, as stored in the cluster.
 *
 * @param passwordHash only where it was asked for, and never of a deleted account; not for clients
 * @param customerId the customer id of the account's own orders: that of the guest who signed up,
 *     or the account's id
 * @param standing null, and then not written, if nothing was decided about the account
 */
public record Account(
    String id,
    String name,
    Role role,
    PasswordHash passwordHash,
    String customerId,
    long createdAtMillis,
    boolean deleted,
    @JsonInclude(JsonInclude.Include.NON_NULL) AccountGrants standing) {

  public AccountGrants standingOrFirst() {
    return standing == null ? AccountGrants.FIRST : standing;
  }

  public Optional<SecondFactor> secondFactor() {
    return Optional.ofNullable(standingOrFirst().secondFactor());
  }

  /** Also leaves out the secret and the recovery codes of a second factor. */
  public Account withoutHash() {
    AccountGrants shown =
        secondFactor()
            .map(it -> standing.withSecondFactor(SecondFactor.lost(it.enrolledAtMillis())))
            .orElse(standing);
    return new Account(id, name, role, null, customerId, createdAtMillis, deleted, shown);
  }

  /** Whether somebody can log in. */
  public boolean canLogIn() {
    return !deleted && passwordHash != null;
  }

  /**
   * Whether a restore has taken its password, because that was replaced after the backup. Only for
   * an account that was read with its hash.
   */
  public boolean needsPasswordReset() {
    return !deleted && passwordHash == null;
  }

  /** A living account can have the same word as its name. */
  public boolean hasLostName() {
    return deleted && ErasedValues.TEXT.equals(name);
  }
}
