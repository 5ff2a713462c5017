package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The stored facts about accounts, names and owners, and their keys. These facts and keys are
 * stored on disk, so they must never change.
 */
public final class AccountStorageSchema {
  private static final String ACCOUNT = ForcedStorageSchema.ACCOUNT;

  private AccountStorageSchema() {}

  /** The owner of a name. */
  public record NameFact(String name, String owner) {}

  /**
   * The account that owns a restaurant.
   *
   * @param accountId null if the restaurant has no owner any more
   */
  public record OwnerFact(String accountId) implements ImmutableFact {}

  /** An account: the fields of {@link Account} without the id. */
  public record AccountFact(
      String name,
      Role role,
      PasswordHash passwordHash,
      String customerId,
      long createdAtMillis,
      boolean deleted,
      @JsonInclude(JsonInclude.Include.NON_NULL) AccountGrants standing)
      implements ImmutableFact {
    public Account toAccount(String id) {
      return new Account(
          id, name, role, passwordHash, customerId, createdAtMillis, deleted, standing);
    }

    AccountFact whenDeleted() {
      return new AccountFact(name, role, null, customerId, createdAtMillis, true, null);
    }

    AccountGrants standingOrFirst() {
      return standing == null ? AccountGrants.FIRST : standing;
    }

    AccountFact with(AccountGrants changed) {
      return new AccountFact(
          name, role, passwordHash, customerId, createdAtMillis, deleted, changed);
    }

    AccountFact withoutPassword() {
      return new AccountFact(name, role, null, customerId, createdAtMillis, deleted, standing);
    }

    AccountFact withPassword(PasswordHash hash, String keptSession) {
      AccountGrants next = standingOrFirst().withNextPasswordTurn(keptSession);
      return new AccountFact(name, role, hash, customerId, createdAtMillis, deleted, next);
    }
  }

  /** The account that has taken over a guest's orders. */
  public record GuestFact(String accountId) {}

  /** The restaurants of an account; sorted, so that equal facts have equal bytes. */
  public record OwnedRestaurantsFact(SortedSet<String> restaurantIds) {
    public static final OwnedRestaurantsFact NONE = new OwnedRestaurantsFact(new TreeSet<>());

    public OwnedRestaurantsFact {
      restaurantIds = new TreeSet<>(restaurantIds);
    }

    @Override
    public SortedSet<String> restaurantIds() {
      return new TreeSet<>(restaurantIds);
    }

    OwnedRestaurantsFact with(String restaurantId) {
      OwnedRestaurantsFact changed = new OwnedRestaurantsFact(restaurantIds);
      changed.restaurantIds.add(restaurantId);
      return changed;
    }

    OwnedRestaurantsFact without(String restaurantId) {
      OwnedRestaurantsFact changed = new OwnedRestaurantsFact(restaurantIds);
      changed.restaurantIds.remove(restaurantId);
      return changed;
    }
  }

  /**
   * The accounts on a restaurant's staff. Each account's {@link AccountGrants} gives its staff
   * role.
   */
  record StaffFact(SortedSet<String> accountIds) {
    static final StaffFact NONE = new StaffFact(new TreeSet<>());
  }

  /**
   * @param used whether the link has ended, because it was used or withdrawn
   * @param addressTurn the {@link OneTimeLink#addressTurn} when it was issued
   * @param withdrawn true or null
   * @param audience the {@link #invitationsKey} under which the index lists an invitation until it
   *     ends. Null for other links, and in old data
   * @param key the fingerprint of the cluster key when the link was made. Null for the first key
   */
  record LinkFact(
      OneTimeLink link,
      boolean used,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer addressTurn,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean withdrawn,
      @JsonInclude(JsonInclude.Include.NON_NULL) String audience,
      @JsonInclude(JsonInclude.Include.NON_NULL) String key) {}

  /**
   * @param restaurantId null for the invitations of owners and operators
   */
  static String invitationsKey(String restaurantId) {
    return restaurantId == null
        ? "invitations"
        : ForcedStorageSchema.key("invitations", restaurantId);
  }

  static String staffKey(String restaurantId) {
    return ForcedStorageSchema.key("staff", restaurantId);
  }

  static String linkKey(String linkId) {
    return ForcedStorageSchema.key("link", linkId);
  }

  /** The id in a key of {@link #linkKey}. Ids are hexadecimal, so nothing in them is escaped. */
  static String linkOf(String key) {
    return key.substring(linkKey("").length());
  }

  public static String nameKey(NameKind kind, String key) {
    return ForcedStorageSchema.key("name", kind.name(), key);
  }

  public static String ownerKey(String restaurantId) {
    return ForcedStorageSchema.key("owner", restaurantId);
  }

  public static String accountKey(String accountId) {
    return ForcedStorageSchema.key(ACCOUNT, accountId);
  }

  /** The account id in a key of {@link #accountKey}. Empty for any other key. */
  public static Optional<String> accountOf(String key) {
    return key.startsWith(ACCOUNT + '/')
        ? Optional.of(key.substring(ACCOUNT.length() + 1).replace("%2F", "/").replace("%25", "%"))
        : Optional.empty();
  }

  public static String guestKey(String guestId) {
    return ForcedStorageSchema.key("guest", guestId);
  }

  public static String ownedKey(String accountId) {
    return ForcedStorageSchema.key("owned", accountId);
  }

  static Optional<AccountFact> account(ForcedState state, String accountId) {
    return state.find(accountKey(accountId), AccountFact.class);
  }

  /** Empty also if the account was deleted. */
  public static <E extends Exception> Optional<AccountFact> living(
      FactSource<E> facts, String accountId) throws E {
    return facts
        .find(accountKey(accountId), AccountFact.class)
        .filter(account -> !account.deleted());
  }

  /** The id of the owner's account, also if that account was deleted. */
  public static <E extends Exception> Optional<String> owner(
      FactSource<E> facts, String restaurantId) throws E {
    return facts.find(ownerKey(restaurantId), OwnerFact.class).map(OwnerFact::accountId);
  }
}
