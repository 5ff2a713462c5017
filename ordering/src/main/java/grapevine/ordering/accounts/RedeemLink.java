package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.AddressQuestion;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Forced update: performs the action that a one-time link allows, and invalidates the link. If the
 * update is refused, nothing changes and the link still works. Exactly one of this record's last
 * three fields is set.
 *
 * @param newAccount for somebody who has no account yet
 * @param accountId for somebody who has one
 * @param passwordHash for a reset
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RedeemLink(
    String linkId,
    long atMillis,
    CreateAccount newAccount,
    String accountId,
    PasswordHash passwordHash)
    implements ForcedOperation {

  public RedeemLink {
    Bounds.required("linkId", linkId, Bounds.ID_CHARS);
    if (Stream.of(newAccount, accountId, passwordHash).filter(Objects::nonNull).count() != 1) {
      throw new IllegalArgumentException(
          "one of newAccount, accountId and passwordHash is required");
    }
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Optional<OneTimeLink> link =
        OneTimeLink.<RuntimeException>usable(linkId, atMillis, state::find)
            .filter(found -> fits(found, state));
    if (link.isEmpty()) {
      return new ForcedResult.LinkGone();
    }
    ForcedResult result = use(link.get(), state);
    if (result instanceof ForcedResult.Done) {
      roleGivenBy(link.get())
          .ifPresent(
              role -> new AccessRecorder(state).recordGrant(role, link.get().issuer(), atMillis));
      state.keep(
          AccountStorageSchema.linkKey(linkId),
          new AccountStorageSchema.LinkFact(link.get(), true, null, null, null, null));
    }
    return result;
  }

  /** Whoever made the invitation has granted the role. */
  private Optional<AccessEntry> roleGivenBy(OneTimeLink link) {
    String account = newAccount == null ? accountId : newAccount.accountId();
    return switch (link.purpose()) {
      case STAFF -> Optional.of(new AccessEntry(AccessKind.STAFF, account, link.restaurantId()));
      case SET_UP, OPERATOR -> Optional.of(new AccessEntry(AccessKind.OPERATOR, account, null));
      case OWNER ->
          Optional.ofNullable(link.restaurantId())
              .map(id -> new AccessEntry(AccessKind.OWNER, account, id));
      case RESET -> Optional.empty();
    };
  }

  private boolean fits(OneTimeLink link, ForcedState state) {
    if (link.purpose() == OneTimeLink.Purpose.RESET || passwordHash != null) {
      return link.purpose() == OneTimeLink.Purpose.RESET && passwordHash != null;
    }
    return newAccount != null
        ? newAccount.role() == link.role()
        : AccountStorageSchema.living(state::find, accountId)
            .filter(it -> link.suits(it.role()))
            .isPresent();
  }

  private ForcedResult use(OneTimeLink link, ForcedState state) {
    if (passwordHash != null) {
      ForcedResult changed =
          new ChangePassword(link.accountId(), passwordHash, link.passwordTurn(), null)
              .decide(state);
      if (changed instanceof ForcedResult.Done) {
        AddressQuestion.afterReset(linkId, link.accountId(), state);
      }
      return changed;
    }
    if (newAccount == null) {
      return grant(link, accountId, state);
    }
    // Checked first, so that no account is left without its job.
    if (link.job() != null
        && SetStaffRole.staff(state, link.restaurantId()).size() >= Bounds.STAFF) {
      return new ForcedResult.StaffFull();
    }
    ForcedResult created = newAccount.decide(state);
    return created instanceof ForcedResult.Done
        ? grant(link, newAccount.accountId(), state)
        : created;
  }

  private static ForcedResult grant(OneTimeLink link, String account, ForcedState state) {
    if (link.restaurantId() == null) {
      return ForcedResult.DONE;
    }
    return link.purpose() == OneTimeLink.Purpose.STAFF
        ? new SetStaffRole(link.restaurantId(), account, link.job()).decide(state)
        : new SetRestaurantOwner(link.restaurantId(), account).decide(state);
  }
}
