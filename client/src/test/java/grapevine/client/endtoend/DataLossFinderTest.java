package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import grapevine.common.time.TestClock;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the comparison that {@link ReleasedDataTest} relies on. */
class DataLossFinderTest {
  private static final String ORDERS =
      "{'items':[{'id':'o-1','totalPence':900,'settled':false},{'id':'o-2','note':null}]}";

  @Test
  void additional_data_is_no_loss() throws Exception {
    assertThat(losses(ORDERS)).isEmpty();
    assertThat(
            losses(
                "{'more':1,'items':[{'id':'o-1','totalPence':900,'settled':true,'new':1},"
                    + "{'id':'o-2','note':null},{'id':'o-3'}]}"))
        .isEmpty();
  }

  @Test
  void a_missing_order_is_a_loss() throws Exception {
    assertThat(losses("{'items':[{'id':'o-1','totalPence':900}]}"))
        .singleElement()
        .asString()
        .startsWith("orders/items/1 is gone");
    assertThat(losses("{'items':[{'id':'o-2','note':null}]}"))
        .anyMatch(loss -> loss.startsWith("orders/items/0/id is \"o-2\", was \"o-1\""));
    assertThat(losses("{'items':null}")).hasSize(1);
  }

  @Test
  void a_missing_or_changed_field_is_a_loss() throws Exception {
    assertThat(losses("{'items':[{'id':'o-1'},{'id':'o-2','note':null}]}"))
        .containsExactly("orders/items/0/totalPence is gone, was 900");
    assertThat(losses("{'items':[{'id':'o-1','totalPence':901},{'id':'o-2','note':null}]}"))
        .containsExactly("orders/items/0/totalPence is 901, was 900");
    assertThat(losses("{'items':[{'id':'o-1','totalPence':900},{'id':'o-2'}]}"))
        .containsExactly("orders/items/1/note is gone, was null");
  }

  private static List<String> losses(String now) throws JsonProcessingException {
    ObjectMapper mapper = new ObjectMapper();
    return DataLossFinder.between(
        mapper.readTree(ORDERS.replace('\'', '"')),
        mapper.readTree(now.replace('\'', '"')),
        TestClock.START,
        "orders");
  }
}
