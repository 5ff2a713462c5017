package grapevine.frontend.api.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * {@code GET /v1/sessions} gives a page its guest back from the cookie, and gives other sites
 * nothing.
 */
class GuestCookieTest {
  private static final String GUEST = "Grapevine-Guest";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void the_header_renews_the_cookie_and_the_cookie_gives_the_header() {
    String guest = frontEnd.get("/v1/sessions").header(GUEST);
    assertThat(frontEnd.get("/v1/sessions", GUEST, guest).cookies())
        .contains(GUEST + "=" + guest + "; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax");
    assertThat(frontEnd.get("/v1/sessions", "Cookie", GUEST + "=" + guest).header(GUEST))
        .isEqualTo(guest);
  }

  @Test
  void a_session_is_not_turned_into_a_guest_that_outlives_it() {
    HttpAnswer me =
        frontEnd.get("/v1/sessions", "Authorization", frontEnd.bearer("a-1", Role.CUSTOMER));
    assertThat(me.status()).isEqualTo(200);
    assertThat(me.header(GUEST)).isNull();
    assertThat(me.cookies()).noneMatch(cookie -> cookie.startsWith(GUEST));
  }

  @Test
  void another_site_can_neither_read_the_guest_nor_cancel_with_a_form() {
    HttpAnswer placed = frontEnd.post("/v1/orders", Basket.order(), "Idempotency-Key", "k1");
    String[] headers = {
      "Cookie", GUEST + "=" + placed.header(GUEST), "Origin", "https://other.example"
    };
    assertThat(frontEnd.get("/v1/sessions", headers).headers().names())
        .noneMatch(name -> name.regionMatches(true, 0, "Access-Control", 0, 14));
    RequestBody form = RequestBody.create("{}", MediaType.get("text/plain"));
    HttpAnswer cancelled =
        frontEnd.send(
            frontEnd.request(placed.header("Location") + "/cancel", headers).post(form).build());
    assertThat(cancelled.status()).isBetween(400, 415);
    assertThat(frontEnd.get(placed.header("Location"), headers).text("status")).isEqualTo("PLACED");
  }
}
