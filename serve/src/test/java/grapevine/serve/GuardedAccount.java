package grapevine.serve;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.secondfactor.AppSecret;
import java.net.http.HttpResponse;
import java.util.Iterator;
import org.jspecify.annotations.NullMarked;

/** A cook of a real shop who has a second factor. */
@NullMarked
final class GuardedAccount {
  private static final String LOGIN = "{'name':'%s','password':'%s','code':'%s'}";

  private final Caller stranger;
  private final String name;
  private final AppSecret secret = AppSecret.random();
  private final Iterator<JsonNode> recoveryCodes;
  private final Caller session;
  private String password = Caller.PASSWORD;

  GuardedAccount(Caller owner, String restaurantId, String name) throws Exception {
    this.name = name;
    stranger = Caller.stranger(owner.shop());
    JsonNode enrolled =
        owner
            .hire(restaurantId, "COOK", name)
            .done(
                "PUT /v1/second-factor", "{'secret':'%s','code':'%s'}", secret.base32(), appCode());
    recoveryCodes = enrolled.path("recoveryCodes").iterator();
    session = Caller.withSession(owner.shop(), enrolled);
  }

  /** A test cannot wait for the next code. The shop calls a code used only if it is right. */
  boolean hasWorkingApp() throws Exception {
    HttpResponse<String> answer =
        stranger.send("POST /v1/sessions", LOGIN, name, password, appCode());
    return answer.statusCode() == 201 || answer.body().contains("already used");
  }

  boolean logsInWithRecoveryCode() throws Exception {
    return stranger.may("POST /v1/sessions", LOGIN, name, password, recoveryCodes.next().asText());
  }

  void changePassword(String next) throws Exception {
    String change = "{'oldPassword':'%s','password':'%s','code':'%s'}";
    session.done("PUT /v1/password", change, password, next, recoveryCodes.next().asText());
    password = next;
  }

  void logOutEverywhere() throws Exception {
    String body = "{'password':'%s','code':'%s'}";
    session.done("POST /v1/sessions/others", body, password, recoveryCodes.next().asText());
  }

  private String appCode() {
    return secret.codeAt(AppSecret.stepAt(System.currentTimeMillis()));
  }
}
