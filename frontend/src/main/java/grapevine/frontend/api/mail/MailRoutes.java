package grapevine.frontend.api.mail;

import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.accounts.PasswordCheck;
import grapevine.frontend.http.Router;
import grapevine.ordering.mail.MailKeys;

/** Registers the routes for email. */
public final class MailRoutes {
  private MailRoutes() {}

  public static void addTo(
      Router router,
      CallHandler calls,
      OperatorPermissions operators,
      PasswordCheck passwords,
      MailKeys keys) {
    EmailApi email = new EmailApi(calls, keys);
    email.addTo(router);
    new MailLinkApi(calls, passwords, keys).addTo(router);
    new PasswordResetApi(calls, keys).addTo(router);
    new SentMailApi(calls, operators, email).addTo(router);
  }
}
