package grapevine.frontend.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import okhttp3.HttpUrl;

/** The contract in docs/openapi.yaml, and its operations. Immutable. */
public final class Contract {
  private static final List<String> METHODS =
      List.of("get", "put", "post", "delete", "patch", "options", "head", "trace");
  private static final Contract SHIPPED = new Contract(read());

  private final JsonNode document;
  private final List<Operation> operations = new ArrayList<>();
  private final Schemas schemas;

  private Contract(JsonNode document) {
    this.document = document;
    this.schemas = new Schemas(document);
    Part paths = new Part(document, "", document).child("paths");
    for (String path : paths.names()) {
      Part item = paths.child(path);
      for (String method : METHODS) {
        if (item.has(method)) {
          operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, item));
        }
      }
    }
  }

  /** The contract in the front end's jar. */
  public static Contract shipped() {
    return SHIPPED;
  }

  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** The operation's alternatives. Each lists the schemes that it needs. */
  List<Part> security(Operation operation) {
    Part own = operation.part().child("security");
    return (own.node().isMissingNode() ? root().child("security") : own).children();
  }

  /** What is wrong with a body that a webhook is sent. */
  public List<String> violationsOfWebhook(JsonNode body) {
    Part post = root().child("webhooks").child("event").child("post");
    return schemas.violations(
        post.child("requestBody").child("content").child("application/json").schema(), body);
  }

  Part root() {
    return new Part(document, "", document);
  }

  Schemas schemas() {
    return schemas;
  }

  /** The operation for a method and a URL. HEAD counts as GET. */
  Optional<Operation> find(String method, HttpUrl url) {
    String asked = method.equals("HEAD") ? "GET" : method;
    return at(url).stream()
        .filter(operation -> operation.method().equals(asked))
        .filter(operation -> !(method.equals("HEAD") && operation.isStream()))
        .findFirst();
  }

  /** All operations of the URL's path. A literal path wins over one with names in braces. */
  List<Operation> at(HttpUrl url) {
    List<Operation> matching =
        operations.stream().filter(operation -> operation.matches(url)).toList();
    Optional<String> path =
        matching.stream()
            .map(Operation::path)
            .min(Comparator.comparingLong(found -> found.chars().filter(c -> c == '{').count()));
    return matching.stream()
        .filter(operation -> operation.path().equals(path.orElseThrow()))
        .toList();
  }

  private static JsonNode read() {
    try (InputStream yaml = Contract.class.getResourceAsStream("/openapi.yaml")) {
      return new YAMLMapper().readTree(yaml);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
