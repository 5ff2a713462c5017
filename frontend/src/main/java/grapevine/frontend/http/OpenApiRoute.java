package grapevine.frontend.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The HTTP method and path of one operation in the API contract, docs/openapi.yaml. In the path, a
 * name in braces matches one whole segment, as in /v1/orders/{orderId}.
 */
public record OpenApiRoute(String method, String path) {
  private static final String ID = "      operationId: ";
  private static final String SHARED_ID = "x-operationId: {";

  /** All routes by their operationId. */
  public static final Map<String, OpenApiRoute> ALL = Map.copyOf(readAll());

  /**
   * Scans the lines of the contract, because parsing it as YAML would delay the start. ContractTest
   * checks that both give the same result.
   */
  private static Map<String, OpenApiRoute> readAll() {
    try (InputStream yaml = OpenApiRoute.class.getResourceAsStream("/openapi.yaml")) {
      return read(new BufferedReader(new InputStreamReader(yaml, StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException("the contract in this jar cannot be read", e);
    }
  }

  private static Map<String, OpenApiRoute> read(BufferedReader lines) throws IOException {
    Map<String, OpenApiRoute> routes = new HashMap<>();
    String path = "";
    String method = "";
    for (String line = lines.readLine(); !line.equals("webhooks:"); line = lines.readLine()) {
      if (line.startsWith("  /") || line.startsWith("  '/")) {
        path = key(line);
        int shared = line.indexOf(SHARED_ID);
        if (shared >= 0) {
          String entry = line.substring(shared + SHARED_ID.length(), line.indexOf('}', shared));
          routes.put(value(entry), of(key(entry), path));
        }
      } else if (line.startsWith(ID)) {
        routes.put(value(line), of(method, path));
      } else if (line.endsWith(":") && !line.startsWith("     ")) {
        method = key(line);
      }
    }
    return routes;
  }

  private static OpenApiRoute of(String method, String path) {
    return new OpenApiRoute(method.toUpperCase(Locale.ROOT), path);
  }

  private static String key(String entry) {
    return entry.substring(0, entry.indexOf(':')).strip().replace("'", "");
  }

  private static String value(String entry) {
    return entry.substring(entry.indexOf(':') + 1).strip();
  }
}
