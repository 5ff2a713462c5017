package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.security.SecretBox;
import grapevine.ordering.Bounds;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an account needs besides its password: a code from an authenticator app, or a recovery code.
 * It is stored in the account's {@link AccountGrants}, so it goes when the account is deleted.
 *
 * @param secret shared with the app. Null if the shop has lost it, and in lists. Then no code of
 *     the app is right, and the account stays closed until somebody resets its second factor
 * @param recoveryCodes the hashes of the newest set, including the used ones. A restore ends them
 *     all, because it can forget which were used
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SecondFactor(
    SecretBox.@Nullable Sealed secret, List<Hash128> recoveryCodes, long enrolledAtMillis) {
  public static final int RECOVERY_CODES = 10;

  public SecondFactor {
    recoveryCodes = Bounds.list("recoveryCodes", recoveryCodes, RECOVERY_CODES);
  }

  /** A second factor that no code opens. */
  public static SecondFactor lost(long enrolledAtMillis) {
    return new SecondFactor(null, List.of(), enrolledAtMillis);
  }

  public SecondFactor withRecoveryCodes(List<Hash128> hashes) {
    return new SecondFactor(secret, hashes, enrolledAtMillis);
  }

  /** Empty if the account has none, or does not exist. */
  public static <E extends Exception> Optional<SecondFactor> of(
      String accountId, FactSource<E> facts) throws E {
    return AccountStorageSchema.living(facts, accountId)
        .map(account -> account.standingOrFirst().secondFactor());
  }

  /**
   * Replaces the second factor of an account, unless the account is deleted.
   *
   * @param next null to remove it
   */
  public static void store(String accountId, @Nullable SecondFactor next, ForcedState state) {
    change(accountId, grants -> grants.withSecondFactor(next), state);
  }

  /** The same as {@link #store}, and lists the change so that a restore repeats it. */
  public static void replace(String accountId, @Nullable SecondFactor next, ForcedState state) {
    store(accountId, next, state);
    String remains = next == null ? null : "another";
    new AccessRecorder(state)
        .recordRemoval(Removal.of(Removal.Kind.SECOND_FACTOR, accountId, null, remains));
  }

  /**
   * Repeats a listed change in a restored shop. The list holds no secret, so an account that has
   * enrolled since stays closed until somebody resets its second factor.
   */
  public static ForcedResult repeat(Removal removal, ForcedState state) {
    long enrolledAtMillis =
        SecondFactor.<RuntimeException>of(removal.id(), state::find)
            .map(SecondFactor::enrolledAtMillis)
            .orElse(0L);
    store(removal.id(), removal.remains() == null ? null : lost(enrolledAtMillis), state);
    return ForcedResult.DONE;
  }

  /**
   * Ends the account's sessions, known devices and reset links, but nothing that it has granted.
   */
  public static void endSessions(String accountId, ForcedState state) {
    change(accountId, grants -> grants.withNextPasswordTurn(null), state);
  }

  /** The entry of the account's recovery codes in the table of access. */
  public static AccessEntry recoveryCodesOf(String accountId) {
    return new AccessEntry(AccessKind.RECOVERY_CODE, accountId, null);
  }

  private static void change(
      String accountId, Function<AccountGrants, AccountGrants> change, ForcedState state) {
    AccountStorageSchema.<RuntimeException>living(state::find, accountId)
        .ifPresent(
            account ->
                state.keep(
                    AccountStorageSchema.accountKey(accountId),
                    account.with(change.apply(account.standingOrFirst()))));
  }
}
