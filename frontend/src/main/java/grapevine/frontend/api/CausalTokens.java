package grapevine.frontend.api;

import grapevine.common.security.TokenRefusal;
import grapevine.common.security.TokenSigner;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.protocol.Token;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Reads and writes causal tokens, which record the updates that a client has already seen. The
 * client stores its token and sends it with each request (R4). If a request has several causal
 * tokens, they are merged. A causal token in a header overrides the cookie.
 */
public record CausalTokens(TokenSigner signer, LongSupplier nowMillis) {
  static final String NAME = "Causal-Token";
  private static final String LAST_EVENT = "Last-Event-ID";
  private static final int TOKENS_MAX = 8;
  public static final Duration COOKIE_LIFE = Duration.ofDays(7);

  public Optional<Token> of(ApiRequest request) {
    List<String> texts = texts(request);
    if (texts.size() > TOKENS_MAX) {
      throw refusal(ProblemCode.TOKEN_INVALID, "Send at most " + TOKENS_MAX + " tokens.");
    }
    return texts.stream().map(this::verify).reduce(Token::merge);
  }

  public String sign(Token token) {
    return signer.sign(token, nowMillis.getAsLong());
  }

  Reply attach(Reply reply, Token token, ApiRequest request) {
    String text = sign(token);
    Reply attached = reply.with(NAME, text);
    return isForBrowser(request) ? attached.with(Cookies.set(NAME, text, COOKIE_LIFE)) : attached;
  }

  // A client that sends our headers and no cookies keeps the token itself.
  private static boolean isForBrowser(ApiRequest request) {
    boolean sendsHeaders =
        request.header(NAME).isPresent() || request.header(ApiRequest.GUEST).isPresent();
    return !sendsHeaders || request.header("Cookie").isPresent();
  }

  private static List<String> texts(ApiRequest request) {
    List<String> lines = new ArrayList<>(request.headerLines(NAME));
    // The id of a stream's last event is a token too.
    lines.addAll(request.headerLines(LAST_EVENT));
    if (lines.isEmpty()) {
      return request.cookie(NAME).filter(text -> !text.isEmpty()).map(List::of).orElse(List.of());
    }
    List<String> texts = new ArrayList<>();
    for (String line : lines) {
      for (String text : line.split(",", -1)) {
        if (!text.isBlank()) {
          texts.add(text.strip());
        }
      }
    }
    return texts;
  }

  private Token verify(String text) {
    TokenSigner.Verdict verdict = signer.verify(text, nowMillis.getAsLong());
    if (verdict instanceof TokenSigner.Verdict.Valid valid) {
      return valid.token();
    }
    boolean isExpired =
        verdict instanceof TokenSigner.Verdict.Refused refused
            && refused.refusal() == TokenRefusal.EXPIRED;
    ProblemCode code = isExpired ? ProblemCode.TOKEN_EXPIRED : ProblemCode.TOKEN_INVALID;
    throw refusal(code, code.remedy());
  }

  private static RuntimeException refusal(ProblemCode code, String detail) {
    return Problem.of(code, detail).withHeader(Cookies.clear(NAME)).refused();
  }
}
