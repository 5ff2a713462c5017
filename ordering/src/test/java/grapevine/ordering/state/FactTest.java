package grapevine.ordering.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.webhooks.WebhookStorageSchema.Announced;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FactTest {
  private static final LogRecord BY =
      new LogRecord(
          new Dot(MemberId.FORCED, 1),
          new Update(new CallId(0, 1), Token.EMPTY, 1, 0, Payload.EMPTY));

  /** These bytes are on disks and in digests. */
  @Test
  void a_row_has_the_json_of_the_record_whatever_its_key_holds() {
    for (String text : List.of("", "a/b", "\",\"value\":", "\\", "\\\"", "é\n\uD83C\uDF47")) {
      byte[] value = Json.bytes(Map.of("name", List.of(text, 1.5, Long.MAX_VALUE)));

      OperationRow row = Fact.row(1, text, value, BY);

      assertThat(row.body().bytes())
          .isEqualTo(Json.bytes(new Fact(Fact.OP, text, Json.read(value, JsonNode.class))));
      assertThat(Fact.keyIn(row)).isEqualTo(text);
      assertThat(Fact.valueIn(row, text)).isEqualTo(value);
    }
  }

  @Test
  void only_a_text_at_the_top_of_the_value_is_its_audience() {
    assertThat(audience("{'in':{'audience':'x'},'courier':[1],'audience':'y'}"))
        .isEqualTo(IndexKeys.of("y"));
    assertThat(audience("{'audience':{'audience':'x'}}")).isNull();
    assertThat(audience("{'audience':null}")).isNull();
  }

  @Test
  void a_kept_row_is_not_shown_to_a_reader_of_an_earlier_state() {
    FactCache facts = new FactCache();
    OperationRow newer = Fact.row(5, "k", Json.bytes(Map.of("n", 2)), BY);
    facts.keep(Fact.row(3, "k", Json.bytes(Map.of("n", 1)), BY));
    facts.keep(newer);

    assertThat(facts.find(newer.callId(), 5)).contains(newer);
    assertThat(facts.find(newer.callId(), 4)).isEmpty();
  }

  @Test
  void an_immutable_fact_is_parsed_once_but_never_read_in_place_of_another_value() {
    OperationRow row = Fact.row(1, "k", Json.bytes(new Announced(List.of(1L))), BY);
    // Another replica manager of the same process can have the same row number.
    OperationRow other = Fact.row(1, "k", Json.bytes(new Announced(List.of(2L))), BY);

    Announced first = Fact.read(row, Announced.class);

    assertThat(Fact.read(row, Announced.class)).isSameAs(first);
    assertThat(Fact.read(other, Announced.class).marks()).containsExactly(2L);
    assertThat(Fact.read(row, Announced.class).marks()).containsExactly(1L);
  }

  @Test
  void each_reader_gets_its_own_copy_of_a_fact_that_can_be_changed() {
    record Numbers(List<Long> all) {}
    OperationRow row = Fact.row(1, "k", Json.bytes(new Numbers(List.of(1L))), BY);

    Fact.read(row, Numbers.class).all().clear();

    assertThat(Fact.read(row, Numbers.class).all()).containsExactly(1L);
  }

  private static Long audience(String value) {
    byte[] json = value.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return Fact.row(1, "k", json, BY).indexEntry().audience();
  }
}
