package grapevine.common;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The only place where Jackson is configured. Parsing is deliberately strict: unknown and duplicate
 * fields, nulls and strings in place of numbers, and trailing text are refused. Records are written
 * in the order of their components, so equal values have equal bytes.
 */
public final class Json {
  /**
   * Longest text field accepted anywhere, in characters; the front end's 64 KiB body limit is the
   * outer bound.
   */
  private static final int MAX_STRING_CHARS = 1 << 20;

  private static final int MAX_DEPTH = 32;

  /** Far more than any number needs. Jackson cannot say where a longer one is. */
  private static final int MAX_NUMBER_CHARS = 1_000;

  private static final ObjectMapper MAPPER = newMapper(true);
  private static final Readers STRICT = new Readers(MAPPER);
  private static final Readers TRUSTING = new Readers(newMapper(false));

  private Json() {}

  /** The shared mapper, for tree building and streaming; thread-safe and not to be reconfigured. */
  public static ObjectMapper mapper() {
    return MAPPER;
  }

  public static byte[] bytes(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      // Our own records always serialise; failing here is a mistake in a type, not in the input.
      throw new IllegalStateException("cannot write " + value.getClass().getName() + " as JSON", e);
    }
  }

  /** The same without the fields that belong to another view. */
  public static byte[] bytes(Object value, Class<?> view) {
    try {
      return MAPPER.writerWithView(view).writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write " + value.getClass().getName() + " as JSON", e);
    }
  }

  public static String text(Object value) {
    try {
      return MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write " + value.getClass().getName() + " as JSON", e);
    }
  }

  /**
   * Reads exactly one value. Anything else throws a {@link InvalidJsonException} that says where
   * and why.
   */
  public static <T> T read(byte[] json, Class<T> type) {
    return read(STRICT, json, type);
  }

  /**
   * The same for JSON that a process of this cluster wrote. It does not look for duplicate fields:
   * there are none, and the search would take as long as the reading.
   */
  public static <T> T readOwn(byte[] json, Class<T> type) {
    return read(TRUSTING, json, type);
  }

  public static <T> T read(String json, Class<T> type) {
    return read(json.getBytes(StandardCharsets.UTF_8), type);
  }

  /** Reads a file of our own jars. A relative name is found in the owner's package. */
  public static <T> T resource(Class<?> owner, String name, Class<T> type) {
    try (InputStream stream = owner.getResourceAsStream(name)) {
      if (stream == null) {
        throw new IllegalStateException(name + " is missing from the jar; build it again");
      }
      return read(stream.readAllBytes(), type);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name + " from the jar", e);
    }
  }

  private static <T> T read(Readers readers, byte[] json, Class<T> type) {
    try {
      T value = readers.get(type).readValue(json);
      if (value == null) {
        throw InvalidJsonException.nullDocument();
      }
      return value;
    } catch (JsonProcessingException e) {
      throw InvalidJsonException.because(e);
    } catch (IOException e) {
      throw new UncheckedIOException("reading from memory failed", e);
    }
  }

  /**
   * The reader of each type. A mapper would look up the type again for each value. A ClassValue
   * would keep this class loaded for ever, and the simulator loads it again for each mutant.
   */
  private static final class Readers {
    private final Map<Class<?>, ObjectReader> byType = new ConcurrentHashMap<>();
    private final ObjectMapper mapper;

    Readers(ObjectMapper mapper) {
      this.mapper = mapper;
    }

    ObjectReader get(Class<?> type) {
      ObjectReader known = byType.get(type);
      return known != null ? known : byType.computeIfAbsent(type, mapper::readerFor);
    }
  }

  private static ObjectMapper newMapper(boolean refusesDuplicates) {
    JsonFactory factory =
        JsonFactory.builder()
            .configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION, refusesDuplicates)
            .disable(
                StreamReadFeature
                    .INCLUDE_SOURCE_IN_LOCATION) // an error must not echo the client's body
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxStringLength(MAX_STRING_CHARS)
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(MAX_NUMBER_CHARS)
                    .build())
            .build();
    return JsonMapper.builder(factory)
        .addModule(new SimpleModule().setSerializerModifier(new JsonFieldOrder()))
        .annotationIntrospector(new JsonSubtypeNames())
        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .build();
  }
}
