package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.ordering.Bounds;
import grapevine.ordering.FactSource;
import grapevine.ordering.cluster.KeyChangeFact;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessHistory;
import grapevine.ordering.grants.AccessKind;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Describes what a single-use link allows. The cluster stores only a hash of the link's secret,
 * which is also its id. Fields that the link's purpose does not need are null.
 *
 * @param restaurantId where the job is, or which restaurant the new owner gets
 * @param accountId whose password is reset
 * @param passwordTurn of that password. The link ends when it changes
 * @param issuer the account that made the link; null for the cluster's credential
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OneTimeLink(
    Purpose purpose,
    String restaurantId,
    StaffRole job,
    String accountId,
    Integer passwordTurn,
    String issuer,
    long expiresAtMillis) {
  public enum Purpose {
    /** Creates the first operator. */
    SET_UP,
    OPERATOR,
    OWNER,
    STAFF,
    RESET
  }

  public OneTimeLink {
    Bounds.present("purpose", purpose);
    if (purpose == Purpose.STAFF) {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      Bounds.present("job", job);
    } else if (purpose == Purpose.RESET) {
      Bounds.required("accountId", accountId, Bounds.ID_CHARS);
      Bounds.present("passwordTurn", passwordTurn);
    }
  }

  public static String idOf(String secret) {
    return Hash128.ofText("grapevine/link/1", secret).hex();
  }

  /** Whether the link is an invitation, which all links but password resets are. */
  public boolean invites() {
    return purpose != Purpose.RESET;
  }

  /** The restaurant whose owner may make and withdraw the link. Null if only operators may. */
  public String employerId() {
    return purpose == Purpose.STAFF ? restaurantId : null;
  }

  /** The role of an account that is created by this link. */
  public Role role() {
    return switch (purpose) {
      case SET_UP, OPERATOR -> Role.OPERATOR;
      case OWNER -> Role.RESTAURANT;
      // The role RESTAURANT would let staff open restaurants of their own.
      case STAFF, RESET -> job == StaffRole.DRIVER ? Role.COURIER : Role.CUSTOMER;
    };
  }

  /** Whether somebody who has an account of this role can use the link with it. */
  public boolean suits(Role existing) {
    return switch (purpose) {
      case STAFF -> job != StaffRole.DRIVER || existing == Role.COURIER;
      case OWNER -> restaurantId != null && existing == Role.RESTAURANT;
      case SET_UP, OPERATOR, RESET -> false;
    };
  }

  /** The link, unless it is unknown, used, withdrawn or expired, or its reason has gone. */
  public static <E extends Exception> Optional<OneTimeLink> usable(
      String id, long atMillis, FactSource<E> facts) throws E {
    AccountStorageSchema.LinkFact fact =
        facts
            .find(AccountStorageSchema.linkKey(id), AccountStorageSchema.LinkFact.class)
            .orElse(null);
    if (fact == null || fact.used() || atMillis >= fact.link().expiresAtMillis) {
      return Optional.empty();
    }
    OneTimeLink link = fact.link();
    boolean hasSameAddress = Objects.equals(fact.addressTurn(), link.addressTurn(facts));
    // Whoever had a key that is now replaced could have made the link, or computed its secret.
    boolean hasSameKey = Objects.equals(fact.key(), KeyChangeFact.from(facts).fingerprint());
    boolean hasEnded = new AccessHistory<>(facts).hasEnded(link.accessEntry(id), link.issuer);
    return hasSameAddress && hasSameKey && !hasEnded && link.holds(facts)
        ? Optional.of(link)
        : Optional.empty();
  }

  /** No link lasts for over a week, so a clock that was far ahead has made this one. */
  boolean isFromFuture(long nowMillis) {
    return expiresAtMillis > nowMillis + TimeUnit.DAYS.toMillis(8);
  }

  public AccessEntry accessEntry(String id) {
    return new AccessEntry(
        invites() ? AccessKind.INVITATION : AccessKind.RESET_LINK, id, restaurantId);
  }

  /** Whether its reason is still there. */
  public <E extends Exception> boolean holds(FactSource<E> facts) throws E {
    return isBacked(facts) && isNeeded(facts);
  }

  /** The present {@link AccountGrants#addressTurn} of a reset's account. Null for other links. */
  <E extends Exception> Integer addressTurn(FactSource<E> facts) throws E {
    return purpose != Purpose.RESET
        ? null
        : AccountStorageSchema.living(facts, accountId)
            .map(account -> account.standingOrFirst().addressTurn())
            .orElse(null);
  }

  /** Whether its issuer could still make it. */
  private <E extends Exception> boolean isBacked(FactSource<E> facts) throws E {
    if (issuer == null) {
      return true;
    }
    Optional<AccountStorageSchema.AccountFact> account = AccountStorageSchema.living(facts, issuer);
    if (account.isEmpty() || account.get().role() == Role.OPERATOR) {
      return account.isPresent();
    }
    return purpose == Purpose.STAFF && owner(facts).filter(issuer::equals).isPresent();
  }

  private <E extends Exception> boolean isNeeded(FactSource<E> facts) throws E {
    return switch (purpose) {
      case SET_UP ->
          facts
              .find(SettingsFact.KEY, SettingsFact.class)
              .filter(SettingsFact::hasOperator)
              .isEmpty();
      case RESET ->
          AccountStorageSchema.living(facts, accountId)
              .filter(account -> account.standingOrFirst().passwordTurn() == passwordTurn)
              .isPresent();
      // A forgotten invitation must not take a restaurant from its owner.
      case OWNER -> restaurantId == null || owner(facts).isEmpty();
      case OPERATOR, STAFF -> true;
    };
  }

  private <E extends Exception> Optional<String> owner(FactSource<E> facts) throws E {
    return AccountStorageSchema.owner(facts, restaurantId);
  }
}
