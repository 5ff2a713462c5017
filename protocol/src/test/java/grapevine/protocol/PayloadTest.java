package grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PayloadTest {
  @Test
  void a_lazy_payload_is_encoded_once_and_only_if_its_bytes_are_needed() {
    AtomicInteger encodings = new AtomicInteger();
    Payload payload =
        Payload.lazy(
            42,
            () -> {
              encodings.incrementAndGet();
              return Payload.of("42").bytes();
            });

    assertThat(payload.decoded(Integer.class)).contains(42);
    assertThat(encodings).hasValue(0);

    assertThat(payload).isEqualTo(Payload.of("42")).hasSameHashCodeAs(Payload.of("42"));
    assertThat(encodings).hasValue(1);
  }

  @Test
  void a_payload_from_a_link_has_no_object() {
    assertThat(Payload.of("42").decoded(Integer.class)).isEmpty();
  }
}
