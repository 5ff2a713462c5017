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
public record OpenApiRoute(String method, String path, List<String> roles) {
  private static final String ID = "      operationId: ";
  private static final String SHARED_ID = "x-operationId: {";
  private static final String SHARED_ITEM = "#/components/pathItems/";
  private static final String ROLES = "x-roles: [";

  /** All routes by their operationId. */
  public static final Map<String, OpenApiRoute> ALL = Map.copyOf(readAll());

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
    String method = "";
    List<String> pathItems = lines.subList(lines.indexOf("  pathItems:"), lines.size());
    for (int at = 0; !lines.get(at).equals("webhooks:"); at++) {
      String line = lines.get(at);
      if (line.startsWith("  /") || line.startsWith("  '/")) {
        path = key(line);
        if (line.contains(SHARED_ID)) {
          String entry = between(line, SHARED_ID, "}");
          String item = between(line, SHARED_ITEM, "'");
          List<String> roles = rolesAfter(pathItems, pathItems.indexOf("    " + item + ":"));
          routes.put(value(entry), of(key(entry), path, roles));
        }
      } else if (line.startsWith(ID)) {
        routes.put(value(line), of(method, path, rolesAfter(lines, at)));
      } else if (line.endsWith(":") && !line.startsWith("     ")) {
        method = key(line);
      }
    }
    return routes;
  }

  private static List<String> rolesAfter(List<String> lines, int start) {
    int at = start;
    while (!lines.get(at).stripLeading().startsWith(ROLES)) {
      at++;
    }
    return Stream.of(between(lines.get(at), ROLES, "]").split(", "))
        .filter(role -> !role.isEmpty())
        .toList();
  }

  private static OpenApiRoute of(String method, String path, List<String> roles) {
    return new OpenApiRoute(method.toUpperCase(Locale.ROOT), path, roles);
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
