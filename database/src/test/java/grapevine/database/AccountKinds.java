package grapevine.database;

import grapevine.database.OperationKinds.Generator;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.IssueLink;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.RedeemLink;
import grapevine.ordering.accounts.RevokeResetLinks;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.accounts.WithdrawInvitation;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.cluster.Settings;
import java.util.List;
import java.util.Map;

/** How to make the operations of staff, approvals, passwords, links and settings. */
final class AccountKinds {
  private static final List<PasswordHash> HASHES =
      List.of(new PasswordHash("$argon2id$1"), new PasswordHash("$argon2id$2"));

  private AccountKinds() {}

  static void addTo(Map<Class<? extends Operation>, Generator> all) {
    all.put(
        CreateAccount.class,
        (some, call) -> createAccount(some, some.pick(List.of(Role.values()))));
    all.put(
        SetStaffRole.class,
        (some, call) ->
            new SetStaffRole(
                some.pick(Universe.RESTAURANTS),
                account(some),
                some.chance(0.2) ? null : job(some)));
    all.put(
        ApproveCourier.class, (some, call) -> new ApproveCourier(account(some), some.chance(0.5)));
    all.put(
        ChangePassword.class,
        (some, call) ->
            new ChangePassword(
                account(some),
                some.pick(HASHES),
                turn(some),
                some.chance(0.5) ? some.pick(Universe.SESSIONS) : null));
    all.put(IssueLink.class, (some, call) -> new IssueLink(some.pick(Universe.LINKS), link(some)));
    all.put(RevokeResetLinks.class, (some, call) -> new RevokeResetLinks(account(some)));
    all.put(
        WithdrawInvitation.class,
        (some, call) -> new WithdrawInvitation(some.pick(Universe.LINKS)));
    all.put(RedeemLink.class, (some, call) -> useLink(some));
    all.put(
        ChangeSettings.class,
        (some, call) ->
            new ChangeSettings(
                some.chance(0.5) ? some.pick(List.of(Settings.Business.values())) : null,
                some.chance(0.5) ? new ServiceFee(some.below(3), 0, 100) : null,
                some.chance(0.5) ? some.chance(0.5) : null,
                some.chance(0.5) ? some.chance(0.5) : null));
  }

  /** Accounts and links that exist, so that operations about them meet instead of being refused. */
  static List<Operation> founding(Universe some) {
    return List.of(
        createAccount(some, Role.COURIER), new IssueLink(some.pick(Universe.LINKS), link(some)));
  }

  private static CreateAccount createAccount(Universe some, Role role) {
    UniqueName name = UniqueName.parse(some.pick(Universe.NAMES)).orElseThrow();
    return new CreateAccount(
        account(some),
        name.shown(),
        name.key(),
        role,
        some.pick(HASHES),
        some.chance(0.5) ? Samples.CUSTOMER : null,
        some.millis(),
        (role == Role.COURIER && some.chance(0.3)) ? true : null);
  }

  private static OneTimeLink link(Universe some) {
    OneTimeLink.Purpose purpose = some.pick(List.of(OneTimeLink.Purpose.values()));
    boolean isStaff = purpose == OneTimeLink.Purpose.STAFF;
    boolean isReset = purpose == OneTimeLink.Purpose.RESET;
    return new OneTimeLink(
        purpose,
        isStaff || purpose == OneTimeLink.Purpose.OWNER ? some.pick(Universe.RESTAURANTS) : null,
        isStaff ? job(some) : null,
        isReset ? account(some) : null,
        isReset ? turn(some) : null,
        some.chance(0.2) ? account(some) : null,
        some.millis() + 2);
  }

  private static RedeemLink useLink(Universe some) {
    String link = some.pick(Universe.LINKS);
    return switch (some.below(4)) {
      case 0 -> new RedeemLink(link, some.millis(), null, account(some), null);
      case 1 -> new RedeemLink(link, some.millis(), null, null, some.pick(HASHES));
      default ->
          new RedeemLink(
              link,
              some.millis(),
              createAccount(some, some.pick(List.of(Role.values()))),
              null,
              null);
    };
  }

  private static String account(Universe some) {
    return some.pick(Universe.ACCOUNTS);
  }

  private static StaffRole job(Universe some) {
    return some.pick(List.of(StaffRole.values()));
  }

  private static int turn(Universe some) {
    return some.chance(0.8) ? 0 : 1;
  }
}
