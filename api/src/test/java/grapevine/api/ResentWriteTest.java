package grapevine.api;

import static grapevine.api.TwoFrontEnds.json;
import static grapevine.api.TwoFrontEnds.lost;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.concurrent.atomic.AtomicBoolean;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OkHttp automatically resends a write when a reused connection breaks. */
class ResentWriteTest {
  @RegisterExtension private final TwoFrontEnds cluster = new TwoFrontEnds();

  @ParameterizedTest
  @CsvSource({"503, OVERLOADED", "429, TOO_MANY_REQUESTS", "409, SOLD_OUT"})
  void a_refusal_of_the_second_send_leaves_the_outcome_unknown(int status, String code)
      throws Exception {
    assertThat(refusedWith(status, code, true)).isEqualTo("OUTCOME_UNKNOWN");
  }

  @ParameterizedTest
  @CsvSource({"503, OVERLOADED", "409, SOLD_OUT"})
  void a_refusal_of_the_only_send_is_certain(int status, String code) throws Exception {
    assertThat(refusedWith(status, code, false)).isEqualTo(code);
  }

  private String refusedWith(int status, String code, boolean losesFirst) throws Exception {
    Quote quote = cluster.quoted();
    AtomicBoolean loses = new AtomicBoolean(losesFirst);
    Dispatcher answers =
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            return loses.getAndSet(false)
                ? lost()
                : json(status, "{\"code\":\"" + code + "\"}").build();
          }
        };
    cluster.first.setDispatcher(answers);
    cluster.second.setDispatcher(answers);
    return catchThrowableOfType(GrapevineException.class, () -> cluster.user.place(quote)).code();
  }
}
