package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdmissionControlTest {
  private final AdmissionControl admission = new AdmissionControl(new VirtualTime());

  @Test
  void requests_are_admitted_up_to_the_limit() {
    for (int i = 0; i < ConcurrencyLimit.REST; i++) {
      assertThat(admission.enter()).isTrue();
    }
    assertThat(admission.enter()).isFalse();
    admission.leave(admission.nanos(), Reply.json(200, Map.of()));
    assertThat(admission.enter()).isTrue();
  }

  @Test
  void one_customers_limit_does_not_affect_others() {
    for (int i = 0; i < AdmissionControl.CUSTOMER_MAX; i++) {
      assertThat(admission.enterCustomer("ann")).isTrue();
    }
    assertThat(admission.enterCustomer("ann")).isFalse();
    assertThat(admission.enterCustomer("bob")).isTrue();
    admission.leaveCustomer("ann");
    assertThat(admission.enterCustomer("ann")).isTrue();
  }
}
