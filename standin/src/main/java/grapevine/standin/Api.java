package grapevine.standin;

import grapevine.common.Sha256;
import grapevine.standin.Mishaps.Mishap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handling that all calls to the simulated Stripe API share: API key, version, account, idempotency and injected faults. */
final class Api {
  private static final Logger LOG = LoggerFactory.getLogger(Api.class);
  private static final Answer ERROR =
      new Refusal(500, "api_error", null, "An unknown error occurred.").answer();
  private static final Answer TOO_MANY =
      Refusal.of(429, "rate_limit", "Too many requests hit the API too quickly.").answer();

  private final IdempotencyKeys keys = new IdempotencyKeys();
  private final String secretKey;
  private final Endpoints endpoints;
  private final Mishaps mishaps;

  Api(String secretKey, Endpoints endpoints, Mishaps mishaps) {
    this.secretKey = secretKey;
    this.endpoints = endpoints;
    this.mishaps = mishaps;
  }

  void handle(Exchange exchange) throws IOException {
    if (mishaps.isDown()) {
      exchange.hangUp();
      return;
    }
    Form form = exchange.form();
    exchange.requireKey(secretKey);
    if (!Shapes.VERSION.equals(exchange.header("Stripe-Version"))) {
      throw Refusal.invalid(null, "The stand-in knows only Stripe-Version " + Shapes.VERSION + ".");
    }
    Call.Match match = Call.of(exchange.method(), exchange.path());
    mishaps.arrived(match.call());
    String account = account(exchange);
    String key = match.call().writes() ? exchange.header("Idempotency-Key") : null;
    long now = endpoints.ledger().nowMillis();
    Answer stored = key == null ? null : keys.begin(account, key, digest(exchange, form), now);
    if (stored == null) {
      begin(new Running(exchange, match, account, key, form, mishaps.take(match.call())));
    } else if (!mishaps.runOrStall(
        Mishap.NONE, exchange.callerPort(), () -> exchange.send(stored))) {
      exchange.send(TOO_MANY);
    }
  }

  /**
   * @param key the idempotency key; null if there is none
   */
  private record Running(
      Exchange exchange, Call.Match match, String account, String key, Form form, Mishap mishap) {}

  private void begin(Running call) {
    if (call.mishap() == Mishap.TOO_MANY
        || !mishaps.runOrStall(call.mishap(), call.exchange().callerPort(), () -> run(call))) {
      end(call, TOO_MANY, false);
    }
  }

  private void run(Running call) {
    boolean hasBegun = false;
    Answer answer = ERROR;
    try {
      var work = endpoints.prepare(call.match(), call.account(), call.form());
      hasBegun = true;
      if (call.mishap() != Mishap.ERROR_BEFORE) {
        answer = work.get();
      }
    } catch (Refusal refusal) {
      answer = refusal.answer();
    } catch (UncheckedIOException e) {
      LOG.error(e.getMessage(), e.getCause());
    }
    end(call, hasBegun && call.mishap() == Mishap.ERROR_AFTER ? ERROR : answer, hasBegun);
  }

  private void end(Running call, Answer answer, boolean isStored) {
    if (call.key() != null) {
      keys.end(call.account(), call.key(), isStored ? answer : null);
    }
    if (call.mishap() == Mishap.LOSE_ANSWER) {
      call.exchange().sendHalf(answer);
    } else if (call.mishap() != Mishap.STALL_ANSWER || !stall(call, answer)) {
      call.exchange().send(answer);
    }
  }

  /** A refused call has had no effect, so it leaves the mishap to the next one. */
  private boolean stall(Running call, Answer answer) {
    if (answer.status() != 200) {
      mishaps.next(call.match().call(), Mishap.STALL_ANSWER);
      return false;
    }
    Exchange exchange = call.exchange();
    return mishaps.runOrStall(Mishap.STALL, exchange.callerPort(), () -> exchange.send(answer));
  }

  private String account(Exchange exchange) {
    String account = exchange.header("Stripe-Account");
    if (account != null && (!account.matches("acct_\\w{1,64}") || !mishaps.isConnected(account))) {
      throw Refusal.of(
          403,
          "account_invalid",
          "The provided key '%s' does not have access to account '%s' (or that account does not exist)."
              .formatted(exchange.shownKey(), account));
    }
    return Objects.requireNonNullElse(account, "").intern();
  }

  private static byte[] digest(Exchange exchange, Form form) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(exchange.path().getBytes(StandardCharsets.UTF_8));
    return digest.digest(form.canonical());
  }
}
