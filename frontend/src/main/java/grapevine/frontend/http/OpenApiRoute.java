package grapevine.frontend.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The HTTP method and path of one operation in the API contract, docs/openapi.yaml. In the path, a
 * name in braces matches one whole segment, as in /v1/orders/{orderId}.
 *
 * @param roles who may call the operation, as in its x-roles
 */
public record OpenApiRoute(String method, String path, List<String> roles, RouteRules rules) {
  private static final String ID = "      operationId: ";
  private static final String SHARED_ID = "x-operationId: {";
  private static final String SHARED_ITEM = "#/components/pathItems/";

  /** All routes by their operationId. */
  public static final Map<String, OpenApiRoute> ALL = Map.copyOf(readAll());

  /** A route that needs no recent password and no audit entry. */
  public OpenApiRoute(String method, String path, List<String> roles) {
    this(method, path, roles, RouteRules.NONE);
  }

  /**
   * Scans the lines of the contract, because parsing it as YAML would delay the start. ContractTest
   * checks that both give the same result.
   */
  private static Map<String, OpenApiRoute> readAll() {
    try (InputStream yaml = OpenApiRoute.class.getResourceAsStream("/openapi.yaml")) {
      return read(
          new BufferedReader(new InputStreamReader(yaml, StandardCharsets.UTF_8)).lines().toList());
    } catch (IOException e) {
      throw new UncheckedIOException("the contract in this jar cannot be read", e);
    }
  }

  private static Map<String, OpenApiRoute> read(List<String> lines) {
    Map<String, OpenApiRoute> routes = new HashMap<>();
    String path = "";
    int methodLine = 0;
    List<String> pathItems = lines.subList(lines.indexOf("  pathItems:"), lines.size());
    for (int at = 0; !lines.get(at).equals("webhooks:"); at++) {
      String line = lines.get(at);
      if (line.startsWith("  /") || line.startsWith("  '/")) {
        path = key(line);
        if (line.contains(SHARED_ID)) {
          String entry = between(line, SHARED_ID, "}");
          String item = between(line, SHARED_ITEM, "'");
          int methodAt = pathItems.indexOf("    " + item + ":");
          while (!pathItems.get(methodAt).equals("      " + key(entry) + ":")) {
            methodAt++;
          }
          routes.put(value(entry), of(key(entry), path, extensionsAfter(pathItems, methodAt)));
        }
      } else if (line.startsWith(ID)) {
        routes.put(
            value(line), of(key(lines.get(methodLine)), path, extensionsAfter(lines, methodLine)));
      } else if (line.endsWith(":") && !line.startsWith("     ")) {
        methodLine = at;
      }
    }
    return routes;
  }

  /** The keys that begin with "x-" directly below the line of a method, with their values. */
  private static Map<String, String> extensionsAfter(List<String> lines, int methodLine) {
    String indent =
        " "
            .repeat(
                lines.get(methodLine).length() - lines.get(methodLine).stripLeading().length() + 2);
    Map<String, String> found = new HashMap<>();
    for (int at = methodLine + 1;
        lines.get(at).isEmpty() || lines.get(at).startsWith(indent);
        at++) {
      if (lines.get(at).startsWith("x-", indent.length())) {
        found.put(key(lines.get(at)), value(lines.get(at)));
      }
    }
    return found;
  }

  private static OpenApiRoute of(String method, String path, Map<String, String> extensions) {
    List<String> roles =
        Stream.of(between(extensions.get("x-roles"), "[", "]").split(", "))
            .filter(role -> !role.isEmpty())
            .toList();
    RouteRules rules = RouteRules.parse(method.equals("get"), extensions);
    return new OpenApiRoute(method.toUpperCase(Locale.ROOT), path, roles, rules);
  }

  private static String between(String line, String before, String after) {
    int start = line.indexOf(before) + before.length();
    return line.substring(start, line.indexOf(after, start));
  }

  private static String key(String entry) {
    return entry.substring(0, entry.indexOf(':')).strip().replace("'", "");
  }

  private static String value(String entry) {
    return entry.substring(entry.indexOf(':') + 1).strip();
  }
}
