package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The commands for limits on unpaid orders, and for blocks. */
@NullMarked
class BlockCommandsTest extends ClientTestBase {
  private static final String BLOCK =
      "{\"id\":\"b1\",\"orderNumber\":\"KD 471\",\"mode\":\"REFUSE\",\"customers\":2,\"until\":\"2028-01-01T18:30:00Z\"}";

  @Test
  void changing_one_limit_keeps_the_others() throws Exception {
    String limits =
        "{\"perCustomer\":5,\"perNumber\":null,\"perAddress\":30,\"doorTotalPence\":40000}";
    client.becomeGuest();
    client.respond(limits);
    client.respond(limits);

    assertThat(
            client.runFirst("limits", "r-1", "--per-address", "unlimited", "--door-total", "800"))
        .isZero();

    client.first.takeRequest();
    assertThat(client.nextBody())
        .isEqualTo(
            "{\"perCustomer\":5,\"perNumber\":null,\"perAddress\":null,\"doorTotalPence\":80000}");
    assertThat(client.out).contains("one number: unlimited", "400.00");
  }

  @Test
  void a_block_of_the_same_address_leaves_out_unrelated_first_orders() throws Exception {
    client.becomeGuest();
    client.respond(
        "{\"items\":[{\"id\":\"o-2\",\"shared\":\"ADDRESS\"},{\"id\":\"o-3\",\"shared\":null}]}");
    client.respond(
        "{\"block\":" + BLOCK + ",\"endedOrderIds\":[\"o-1\",\"o-2\"],\"keptOrderIds\":[]}");

    assertThat(client.runFirst("block", "o-1", "--same-address")).isZero();

    client.first.takeRequest();
    assertThat(client.nextBody()).isEqualTo("{\"mode\":\"REFUSE\",\"alsoOrderIds\":[\"o-2\"]}");
    assertThat(client.out).contains("KD 471 and 1 more: refused", "cancelled: 2");
  }

  @Test
  void a_block_is_lifted_by_its_id() throws Exception {
    client.becomeGuest();
    client.respond("{\"items\":[]}");

    assertThat(client.runFirst("blocks", "r-1", "--lift", "b1")).isZero();

    assertThat(client.first.takeRequest().getTarget()).isEqualTo("/v1/restaurants/r-1/blocks/b1");
    assertThat(client.out).contains("Nobody is blocked.");
  }
}
