package grapevine.common;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Derives the JSON type name of each record of a sealed interface from its class name, so that new
 * records need not be registered. {@code PlaceOrder} is {@code place-order}; a leading {@code
 * Found} is left out. JSON type names are stored on disk and sent between processes: to rename a
 * record, keep its old name with {@link JsonTypeName}.
 */
public final class JsonSubtypeNames extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1;
  private static final String FOUND = "Found";

  public static String of(Class<?> type) {
    JsonTypeName given = type.getAnnotation(JsonTypeName.class);
    if (given != null) {
      return given.value();
    }
    String name = type.getSimpleName();
    String kept = name.startsWith(FOUND) ? name.substring(FOUND.length()) : name;
    return kept.replaceAll("(?<!^)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  @Override
  public String findTypeName(AnnotatedClass annotated) {
    Class<?> type = annotated.getRawType();
    boolean isNamed = Arrays.stream(type.getInterfaces()).anyMatch(JsonSubtypeNames::isClosed);
    return isNamed ? of(type) : super.findTypeName(annotated);
  }

  @Override
  public List<NamedType> findSubtypes(Annotated annotated) {
    Class<?> type = annotated.getRawType();
    if (!isClosed(type)) {
      return super.findSubtypes(annotated);
    }
    List<NamedType> named = new ArrayList<>();
    for (Class<?> record : records(type)) {
      String name = of(record);
      // Jackson would silently read one of the two as the other.
      if (named.stream().anyMatch(it -> it.getName().equals(name) && it.getType() != record)) {
        throw new IllegalStateException(
            "two subtypes of " + annotated.getName() + " are named " + name);
      }
      named.add(new NamedType(record, name));
    }
    return named;
  }

  /** All records that are of this type. */
  public static <T> List<Class<? extends T>> records(Class<T> closed) {
    return declaredBy(closed)
        .filter(each -> each.isRecord() && closed.isAssignableFrom(each))
        .distinct()
        .<Class<? extends T>>map(each -> each.asSubclass(closed))
        .toList();
  }

  private static Stream<Class<?>> declaredBy(Class<?> type) {
    PermittedSubtypes places = type.getAnnotation(PermittedSubtypes.class);
    Class<?>[] named =
        places != null
            ? ServiceLoaders.load(places.value()).classes().toArray(Class<?>[]::new)
            : type.isSealed() ? type.getPermittedSubclasses() : new Class<?>[0];
    return Stream.concat(
        Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses())),
        Arrays.stream(named).flatMap(JsonSubtypeNames::declaredBy));
  }

  private static boolean isClosed(Class<?> type) {
    return type.isSealed() || type.isAnnotationPresent(PermittedSubtypes.class);
  }
}
