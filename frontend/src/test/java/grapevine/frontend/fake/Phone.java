package grapevine.frontend.fake;

import static grapevine.frontend.fake.Shop.done;

import grapevine.frontend.secondfactor.AppSecret;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** An authenticator app with the front end's clock, and the recovery codes beside it. */
@NullMarked
public record Phone(RunningFrontEnd frontEnd, AppSecret secret, HttpAnswer enrolment) {
  /** Sets up a second factor, and lets its first code pass. The person's session ends. */
  public static Phone enrol(RunningFrontEnd frontEnd, Person person) {
    HttpAnswer offered = person.ask("/v1/second-factor/secrets", "");
    AppSecret secret = new AppSecret(done(offered).path("secret").asText());
    String code = secret.codeAt(AppSecret.stepAt(frontEnd.nowMillis()));
    HttpAnswer enrolment =
        person.put(
            "/v1/second-factor",
            "{'secret':'%s','code':'%s'}".formatted(secret.base32(), code),
            "Idempotency-Key",
            UUID.randomUUID().toString());
    done(enrolment);
    frontEnd.skipMillis(2 * AppSecret.STEP_MILLIS);
    return new Phone(frontEnd, secret, enrolment);
  }

  /** The person, with the session that the enrolment has opened. */
  public Person owner() {
    return Person.guest(frontEnd).withSessionOf(enrolment);
  }

  public String code() {
    return code(0);
  }

  public String code(int stepsAhead) {
    return secret.codeAt(AppSecret.stepAt(frontEnd.nowMillis()) + stepsAhead);
  }

  /** Six digits that the app has not shown lately, and will not show soon. */
  public String wrongCode() {
    List<String> near = IntStream.rangeClosed(-30, 30).mapToObj(this::code).toList();
    return IntStream.iterate(100_000, n -> n + 1)
        .mapToObj(Integer::toString)
        .filter(code -> !near.contains(code))
        .findFirst()
        .orElseThrow();
  }

  public String recoveryCode(int place) {
    return enrolment.json().path("recoveryCodes").path(place).asText();
  }
}
