package grapevine.frontend.api.mail;

import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.accounts.PasswordCheck;
import grapevine.frontend.http.Router;
import grapevine.ordering.mail.MailTokensAndHashes;

/** Registers the routes for email. */
public final class MailRoutes {
  private MailRoutes() {}

  public static void addTo(
      Router router,
      ClusterEndpointWrapper calls,
      OperatorPermissions operators,
      PasswordCheck passwords,
      MailTokensAndHashes keys) {
    EmailApi email = new EmailApi(calls, keys);
    email.addTo(router);
    new MailLinkApi(calls, passwords, keys).addTo(router);
    new ConsentApi(calls).addTo(router);
    new MailingListApi(calls, keys).addTo(router);
    new PasswordResetApi(calls, keys).addTo(router);
    new SentMailApi(calls, operators, email).addTo(router);
  }
}
