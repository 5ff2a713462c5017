package grapevine.frontend.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.frontend.http.ProblemCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;

/**
 * A request for an operation, made from the contract's examples.
 *
 * @param name the name of the body's example; empty if there is only one
 * @param roles who may send it, by the contract's x-roles
 * @param mediaType the type of the body; empty if there is none
 */
public record Sample(
    Operation operation, String name, List<String> roles, String mediaType, JsonNode body) {
  /** All examples of the operation. */
  public static List<Sample> of(Operation operation) {
    Part declared = operation.part().child("requestBody");
    Part content = declared.child("content");
    String type = content.names().isEmpty() ? "" : content.names().get(0);
    // An operation without a body can have its examples in a parameter.
    Part examples =
        operation.parameters("query").values().stream()
            .filter(parameter -> parameter.has("examples"))
            .findFirst()
            .orElse(content.child(type))
            .child("examples");
    List<Sample> samples = new ArrayList<>();
    for (String name : examples.names()) {
      Part example = examples.child(name);
      List<String> roles =
          example.has("x-roles") ? example.child("x-roles").words() : operation.roles();
      samples.add(new Sample(operation, name, roles, type, example.child("value").node()));
    }
    if (samples.isEmpty()) {
      JsonNode example = content.child(type).child("example").node();
      if (declared.isRequired() && example.isMissingNode()) {
        throw new IllegalStateException(operation + " needs an example of its body");
      }
      String sent = example.isMissingNode() ? "" : type;
      samples.add(new Sample(operation, "", operation.roles(), sent, example));
    }
    return samples;
  }

  /**
   * @param names the values of names in the path that have no example
   * @param number makes this request different from all others
   */
  public Request.Builder request(String url, Map<String, String> names, int number) {
    HttpUrl.Builder target = HttpUrl.get(url).newBuilder();
    for (String segment : operation.path().substring(1).split("/", -1)) {
      target.addPathSegment(segment.startsWith("{") ? valueOf(segment, names) : segment);
    }
    operation
        .parameters("query")
        .forEach(
            (key, parameter) -> {
              if (parameter.has("examples")) {
                target.addQueryParameter(key, body.asText());
              } else if (parameter.isRequired()) {
                target.addQueryParameter(key, parameter.text("example"));
              }
            });
    Request.Builder request = new Request.Builder().url(target.build());
    if (operation.parameters("header").containsKey("Idempotency-Key")) {
      request.header("Idempotency-Key", "sample-" + number);
    }
    boolean hasBody = List.of("POST", "PUT").contains(operation.method());
    return request.method(operation.method(), hasBody ? body(names, number) : null);
  }

  private String valueOf(String segment, Map<String, String> names) {
    String name = segment.substring(1, segment.length() - 1);
    Part parameter = operation.parameters("path").get(name);
    return parameter.has("example") ? parameter.text("example") : names.get(name);
  }

  private RequestBody body(Map<String, String> names, int number) {
    if (mediaType.isEmpty()) {
      return RequestBody.create(new byte[0], null);
    }
    if (mediaType.startsWith("image/")) {
      return RequestBody.create(
          Base64.getDecoder().decode(body.asText()), MediaType.get(mediaType));
    }
    String text = mediaType.endsWith("json") ? Json.text(unique(names, number)) : body.asText();
    return RequestBody.create(text.getBytes(StandardCharsets.UTF_8), MediaType.get(mediaType));
  }

  /** Names, codes and links that only one can have become different in each request. */
  private JsonNode unique(Map<String, String> names, int number) {
    JsonNode sent = body.deepCopy();
    if (sent.has("secret")) {
      ((ObjectNode) sent).put("secret", names.get("secret"));
    }
    if (names.containsKey("appCode")) {
      ((ObjectNode) sent).put("code", names.get("appCode"));
    }
    if (operation.declares(ProblemCode.NAME_TAKEN)
        || operation.declares(ProblemCode.VOUCHER_TAKEN)) {
      for (String field : List.of("name", "code")) {
        if (sent.has(field)) {
          ((ObjectNode) sent).put(field, sent.path(field).asText() + number);
        }
      }
    }
    return sent;
  }

  @Override
  public String toString() {
    return name.isEmpty() ? operation.toString() : operation + " (" + name + ")";
  }
}
