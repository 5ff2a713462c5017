package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.ordering.Bounds;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.LogOutEverywhere;
import grapevine.ordering.grants.Ending;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/sessions/others}: ends all sessions of the caller's account. It needs the
 * password, because whoever has copied a session could otherwise take the new one.
 */
@NullMarked
record LogoutEverywhereApi(PasswordCheck passwords)
    implements SessionReplacement.Change<LogoutEverywhereApi.Body> {

  record Body(String password, @Nullable String code) implements SessionReplacement.Request {
    Body {
      Bounds.required("password", password, Bounds.NOTE_CHARS);
      Bounds.optional("code", code, Bounds.NAME_CHARS);
    }

    @Override
    public String toString() {
      return "a logout everywhere";
    }
  }

  private record LoggedOut(
      boolean loggedOut, List<ShownAccess> toCheck, @JsonUnwrapped SessionOpener.LoggedIn login) {}

  @Override
  public Class<Body> requestType() {
    return Body.class;
  }

  @Override
  public Ending ending() {
    return Ending.LOGOUT_EVERYWHERE;
  }

  @Override
  public CompletableFuture<Operation> prepare(
      ApiCallContext call, Body body, Account account, String newSessionId) {
    int turn = account.standingOrFirst().passwordTurn();
    return passwords
        .require(call, account.name(), body.password(), body.code())
        .thenApply(
            right -> new LogOutEverywhere(account.id(), newSessionId, turn == 0 ? null : turn));
  }

  @Override
  public Object answer(SessionOpener.LoggedIn login, List<ShownAccess> toCheck) {
    return new LoggedOut(true, toCheck, login);
  }
}
