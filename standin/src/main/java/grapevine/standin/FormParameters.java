package grapevine.standin;

import grapevine.common.Json;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The form parameters of one API call. Reading a parameter removes it, so that only unknown
 * parameters remain.
 */
final class FormParameters {
  private static final int METADATA_MAX = 50;
  private static final int METADATA_KEY_MAX = 40;
  private static final int METADATA_VALUE_MAX = 500;

  private final TreeMap<String, String> left = new TreeMap<>();

  FormParameters(String encoded) {
    for (String pair : encoded.isEmpty() ? new String[0] : encoded.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      String name = decode(parts[0]);
      if (parts.length < 2 || left.put(name, decode(parts[1])) != null) {
        throw StripeApiException.invalid(
            null, "The parameter " + name + " must have exactly one value.");
      }
    }
  }

  /** Null if it is absent. */
  String optional(String name) {
    String value = left.remove(name);
    if ("".equals(value)) {
      throw StripeApiException.invalid(
          "parameter_invalid_empty", "The parameter " + name + " is empty.");
    }
    return value;
  }

  String text(String name) {
    String value = optional(name);
    if (value == null) {
      throw StripeApiException.invalid(
          "parameter_missing", "Missing required param: " + name + ".");
    }
    return value;
  }

  boolean has(String name) {
    return left.containsKey(name);
  }

  String oneOf(String name, List<String> allowed) {
    String value = text(name);
    if (!allowed.contains(value)) {
      throw StripeApiException.invalid(
          null, "Invalid " + name + ": must be one of " + allowed + ".");
    }
    return value;
  }

  long number(String name, long least, long most) {
    String value = text(name);
    if (!value.matches("[0-9]{1,15}")
        || Long.parseLong(value) < least
        || Long.parseLong(value) > most) {
      throw StripeApiException.invalid(
          "parameter_invalid_integer",
          "Invalid " + name + ": must be a whole number from " + least + " to " + most + ".");
    }
    return Long.parseLong(value);
  }

  List<String> list(String name) {
    List<String> values = new ArrayList<>();
    while (has(name + "[" + values.size() + "]")) {
      values.add(text(name + "[" + values.size() + "]"));
    }
    return List.copyOf(values);
  }

  Map<String, String> metadata(String name) {
    Map<String, String> metadata = new TreeMap<>();
    for (String key : List.copyOf(left.subMap(name + "[", name + "\\").keySet())) {
      String inner = key.substring(name.length() + 1);
      String value = text(key);
      if (!inner.matches("[^\\[\\]]{1," + METADATA_KEY_MAX + "}]")
          || value.length() > METADATA_VALUE_MAX
          || metadata.size() == METADATA_MAX) {
        throw StripeApiException.invalid(null, "Invalid metadata: " + key);
      }
      metadata.put(inner.substring(0, inner.length() - 1).intern(), value);
    }
    return Map.copyOf(metadata);
  }

  void refuseTheRest() {
    if (!left.isEmpty()) {
      throw StripeApiException.invalid(
          "parameter_unknown", "Received unknown parameter: " + left.firstKey());
    }
  }

  /** The parameters that were not read yet, whatever their order was. */
  byte[] canonical() {
    return Json.bytes(left);
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw StripeApiException.invalid(null, "The parameters are not encoded as a form.");
    }
  }
}
