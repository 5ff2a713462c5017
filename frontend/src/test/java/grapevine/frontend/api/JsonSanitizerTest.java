package grapevine.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A body without strange characters stays as it is, whatever its shape and its letters. */
class JsonSanitizerTest {
  private static final int BODIES = 500;
  private static final int DEPTH_MAX = 4;
  private static final List<String> TEXTS =
      List.of("", "plain", "Zoë’s Café", "寿司", "🍕 extra", "a \"quoted\" \\ text", " spaces ");
  private static final List<String> NAMES = List.of("note", "text", "name", "items", "größe");

  private final JsonNodeFactory make = JsonNodeFactory.instance;

  @Test
  void clean_bodies_of_any_shape_are_copied_unchanged() throws IOException {
    for (int seed = 0; seed < BODIES; seed++) {
      JsonNode body = node(new Random(seed), 0);
      byte[] copy = JsonSanitizer.copy(Json.bytes(body));
      assertThat(Json.mapper().readTree(copy)).as("seed %d", seed).isEqualTo(body);
    }
  }

  private JsonNode node(Random random, int depth) {
    int kinds = depth == DEPTH_MAX ? 5 : 7;
    return switch (random.nextInt(kinds)) {
      case 0 -> make.nullNode();
      case 1 -> make.booleanNode(random.nextBoolean());
      case 2 -> make.numberNode(random.nextInt());
      case 3, 4 -> make.textNode(TEXTS.get(random.nextInt(TEXTS.size())));
      case 5 -> list(random, depth);
      default -> object(random, depth);
    };
  }

  private ArrayNode list(Random random, int depth) {
    ArrayNode list = make.arrayNode();
    for (int i = random.nextInt(4); i > 0; i--) {
      list.add(node(random, depth + 1));
    }
    return list;
  }

  private ObjectNode object(Random random, int depth) {
    ObjectNode object = make.objectNode();
    for (int i = random.nextInt(4); i > 0; i--) {
      object.set(NAMES.get(random.nextInt(NAMES.size())), node(random, depth + 1));
    }
    return object;
  }
}
