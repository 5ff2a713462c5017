package grapevine.frontend.api.accounts;

import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.http.Router;
import grapevine.frontend.password.Argon2id;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.mail.MailTokensAndHashes;
import java.util.function.Supplier;

/** Registers the routes for names, accounts, sessions, owners, staff and one-time links. */
public final class AccountRoutes {
  private AccountRoutes() {}

  /** Returns the check of passwords, which counts wrong ones together with the logins. */
  public static PasswordCheck addTo(
      Router router,
      ClusterEndpointWrapper calls,
      OperatorPermissions operators,
      MailTokensAndHashes keys,
      SessionSigner signer,
      Supplier<Argon2id> argon2id) {
    PasswordHasher passwords = new PasswordHasher(argon2id, calls.clock());
    new NameApi(calls).addTo(router);
    new AccountApi(calls, operators, passwords).addTo(router);
    FailedLoginLimits attempts = new FailedLoginLimits(calls::nowMillis);
    SessionOpener opener = new SessionOpener(signer);
    SecretBox box = operators.key().secretBox();
    CodeCheck codes = new CodeCheck(box, attempts, opener);
    new SessionApi(calls, passwords, attempts, codes, keys, opener).addTo(router);
    new SecondFactorApi(calls, opener, box, operators.key().recoveryCodeKey()).addTo(router);
    new OthersSecondFactorApi(calls, operators).addTo(router);
    PasswordCheck check = new PasswordCheck(passwords, attempts, codes);
    SessionReplacement replacement = new SessionReplacement(calls, opener, check);
    router.bind("changePassword", replacement.endpoint(new PasswordChangeApi(check)));
    router.bind("logOutEverywhere", replacement.endpoint(new LogoutEverywhereApi(check)));
    new OwnerApi(calls, operators).addTo(router);
    new AccessApi(calls, operators).addTo(router);
    new StaffApi(calls).addTo(router);
    new OneTimeLinkApi(calls, operators, signer).addTo(router);
    new RedeemLinkApi(calls, passwords, attempts, codes, opener).addTo(router);
    return check;
  }
}
