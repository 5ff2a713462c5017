package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.Bounds;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.grants.Ending;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code PUT /v1/password}: a user who knows the current password sets a new one. */
record PasswordChangeApi(PasswordCheck check)
    implements SessionReplacement.Change<PasswordChangeApi.Body> {

  record Body(String oldPassword, String password, String code)
      implements SessionReplacement.Request {
    Body {
      Bounds.required("oldPassword", oldPassword, Bounds.NOTE_CHARS);
      PasswordHasher.require(password);
      Bounds.optional("code", code, Bounds.NAME_CHARS);
    }

    @Override
    public String toString() {
      return "change of a password";
    }
  }

  private record Changed(
      boolean changed, List<ShownAccess> toCheck, @JsonUnwrapped SessionOpener.LoggedIn login) {}

  @Override
  public Class<Body> requestType() {
    return Body.class;
  }

  @Override
  public Ending ending() {
    return Ending.NEW_PASSWORD;
  }

  @Override
  public CompletableFuture<Operation> prepare(
      ApiCallContext call, Body body, Account account, String newSessionId) {
    int turn = account.standingOrFirst().passwordTurn();
    return check
        .requireOld(call, account.name(), body.oldPassword(), body.code())
        .thenCompose(right -> check.passwords().hash(body.password()))
        .thenApply(hash -> new ChangePassword(account.id(), hash, turn, newSessionId));
  }

  @Override
  public Object answer(SessionOpener.LoggedIn login, List<ShownAccess> toCheck) {
    return new Changed(true, toCheck, login);
  }
}
