package grapevine.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import grapevine.api.GrapevineException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonCodecTest {
  private record Texts(String word, List<String> list, Map<String, String> map, FreeText note) {}

  @Test
  void every_string_is_printable_wherever_it_stands() {
    String json = "{'word':'a#','list':['b#'],'map':{'c#':'d#'},'note':'e#\\nf'}";

    Texts read = JsonCodec.read(json.replace('\'', '"').replace("#", "\\u001b"), Texts.class);

    assertThat(read)
        .isEqualTo(new Texts("a", List.of("b"), Map.of("c", "d"), new FreeText("e\u001b\nf")));
    assertThat(read.note.lines()).containsExactly("e", "f");
    assertThat(read.note).hasToString("e  f");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"later\":[1]}", "{\"word\":null,\"list\":null,\"map\":null,\"note\":null}"})
  void what_another_release_does_not_send_is_empty(String json) {
    assertThat(JsonCodec.read(json, Texts.class))
        .isEqualTo(new Texts("", List.of(), Map.of(), new FreeText("")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "[]", "{\"list\":7}"})
  void json_of_another_shape_is_not_an_answer(String json) {
    assertThat(
            catchThrowableOfType(GrapevineException.class, () -> JsonCodec.read(json, Texts.class))
                .code())
        .isEqualTo("NOT_AN_ANSWER");
  }
}
