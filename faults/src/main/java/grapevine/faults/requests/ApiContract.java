package grapevine.faults.requests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The operations in the OpenAPI document that a front end serves at {@code /openapi.json}. */
final class ApiContract {
  private static final List<String> METHODS = List.of("get", "put", "post", "delete");
  private static final int SERVER_ERROR = 500;

  private final JsonNode document;
  private final List<Operation> operations = new ArrayList<>();

  /**
   * @param parameters resolved, those of the path included
   * @param mediaType empty if it has no body
   * @param body the schema of its body
   * @param example of its body; missing if the contract has none
   * @param serverErrors the statuses from 500 on that the contract names for it
   */
  record Operation(
      String method,
      String path,
      List<JsonNode> parameters,
      String mediaType,
      JsonNode body,
      JsonNode example,
      Set<Integer> serverErrors) {
    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  ApiContract(JsonNode document) {
    this.document = document;
    document.path("paths").properties().forEach(path -> add(path.getKey(), path.getValue()));
  }

  private void add(String path, JsonNode unresolved) {
    JsonNode item = resolved(unresolved);
    METHODS.stream().filter(item::has).forEach(it -> operations.add(operation(path, item, it)));
  }

  List<Operation> operations() {
    return operations;
  }

  /** The node itself, or what it refers to. */
  JsonNode resolved(JsonNode node) {
    JsonNode found = node;
    while (found.has("$ref")) {
      found = document.at(found.path("$ref").asText().substring(1));
    }
    return found;
  }

  private Operation operation(String path, JsonNode item, String method) {
    JsonNode operation = item.path(method);
    List<JsonNode> parameters = new ArrayList<>();
    item.path("parameters").forEach(each -> parameters.add(resolved(each)));
    operation.path("parameters").forEach(each -> parameters.add(resolved(each)));
    JsonNode content = resolved(operation.path("requestBody")).path("content");
    String mediaType = content.isEmpty() ? "" : content.fieldNames().next();
    JsonNode body = mediaType.isEmpty() ? MissingNode.getInstance() : content.path(mediaType);
    Set<Integer> serverErrors = new TreeSet<>();
    for (Map.Entry<String, JsonNode> response : operation.path("responses").properties()) {
      String status = response.getKey();
      if (!status.equals("default") && Integer.parseInt(status) >= SERVER_ERROR) {
        serverErrors.add(Integer.parseInt(status));
      }
    }
    return new Operation(
        method.toUpperCase(Locale.ROOT),
        path,
        parameters,
        mediaType,
        body.path("schema"),
        body.path("example"),
        serverErrors);
  }
}
