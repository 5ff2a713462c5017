package grapevine.common;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the fields that a record computes in the order of their names. Jackson takes them as
 * reflection lists the methods, which differs between runs. The components keep their places.
 */
@NullMarked
final class JsonFieldOrder extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public List<BeanPropertyWriter> orderProperties(
      SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> fields) {
    if (!type.isRecordType()) {
      return fields;
    }
    List<String> computed =
        type.findProperties().stream()
            .filter(it -> !it.hasConstructorParameter() && !isComponent(it, type))
            .map(BeanPropertyDefinition::getName)
            .toList();
    List<BeanPropertyWriter> sorted = new ArrayList<>(fields);
    sorted.sort(Comparator.comparing(it -> computed.contains(it.getName()) ? it.getName() : ""));
    return sorted;
  }

  private static boolean isComponent(BeanPropertyDefinition field, BeanDescription type) {
    return Arrays.stream(type.getBeanClass().getRecordComponents())
        .anyMatch(it -> it.getName().equals(field.getInternalName()));
  }
}
