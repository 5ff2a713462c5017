package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.GrapevineException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Parses JSON responses into records, and writes request bodies. Front ends of other releases send
 * more or fewer fields, so unknown fields are ignored, and a missing string, list or map is empty.
 * Every string passes through {@link TextSanitizer} here, so no caller can forget to sanitize it.
 */
public final class JsonCodec {
  private static final JsonSetter.Value EMPTY = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS))
          .withConfigOverride(List.class, lists -> lists.setSetterInfo(EMPTY))
          .withConfigOverride(Map.class, maps -> maps.setSetterInfo(EMPTY))
          .addModule(
              new SimpleModule()
                  .addDeserializer(String.class, new TextReader<>(TextSanitizer::clean))
                  .addDeserializer(FreeText.class, new TextReader<>(FreeText::new))
                  .addKeyDeserializer(String.class, new KeyReader()))
          .build();

  private JsonCodec() {}

  /** Throws a {@link GrapevineException} if the JSON does not fit the type. */
  public static <T> T read(String json, Class<T> type) {
    return read(json, MAPPER.constructType(type));
  }

  static <T> Page<T> readPage(String json, Class<T> item) {
    return read(json, MAPPER.getTypeFactory().constructParametricType(Page.class, item));
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // both callers make the type from T
  private static <T> T read(String json, JavaType type) {
    try {
      T value = MAPPER.readValue(json, type);
      if (value == null) {
        throw unreadable("It is null.");
      }
      return value;
    } catch (JsonProcessingException e) {
      throw unreadable(e.getOriginalMessage());
    }
  }

  private static GrapevineException unreadable(String detail) {
    return new GrapevineException(0, "NOT_AN_ANSWER", "The response could not be read", detail);
  }

  /** A record as JSON, without its components that are null. */
  public static String write(Record body) {
    return MAPPER.valueToTree(body).toString();
  }

  /** An object with one field, which is written even if it is null. */
  public static String write(String field, Object value) {
    return MAPPER.createObjectNode().set(field, MAPPER.valueToTree(value)).toString();
  }

  /** A request for a quote or an order. A tip of 0 is left out. */
  public static String writeBasket(Record request, long tipPence) {
    ObjectNode json = MAPPER.valueToTree(request);
    return (tipPence == 0 ? json.<ObjectNode>without("tipPence") : json).toString();
  }

  private static final class TextReader<T> extends JsonDeserializer<T> {
    private final Function<String, T> value;

    TextReader(Function<String, T> value) {
      this.value = value;
    }

    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      String text = parser.getValueAsString("");
      parser.skipChildren();
      return value.apply(text);
    }

    @Override
    public T getNullValue(DeserializationContext context) {
      return value.apply("");
    }
  }

  private static final class KeyReader extends KeyDeserializer {
    @Override
    public String deserializeKey(String key, DeserializationContext context) {
      return TextSanitizer.clean(key);
    }
  }
}
