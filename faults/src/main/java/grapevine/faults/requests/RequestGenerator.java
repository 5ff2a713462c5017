package grapevine.faults.requests;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.faults.requests.ApiContract.Operation;
import grapevine.protocol.Payload;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates requests from the OpenAPI contract. Half of the generated requests are valid according
 * to the contract. Even an invalid request has well-formed HTTP headers and a correct length, so
 * every request must get a response.
 */
final class RequestGenerator {
  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
  private static final byte[] MENU =
      "Dish,Price\nPie,4.50\nChips,2.00\n".getBytes(StandardCharsets.UTF_8);

  /**
   * Hashing passwords, and reading all orders of a restaurant, take the cluster longer than all
   * else together.
   */
  private static final List<String> SLOW =
      List.of(
          "POST /v1/accounts",
          "POST /v1/sessions",
          "GET /v1/restaurants/{restaurantId}/orders/export",
          "GET /v1/restaurants/{restaurantId}/orders/search",
          "GET /v1/restaurants/{restaurantId}/ledger/export",
          "GET /v1/restaurants/{restaurantId}/takings/export",
          "GET /v1/restaurants/{restaurantId}/takings/xero",
          "GET /v1/restaurants/{restaurantId}/takings/quickbooks",
          "GET /v1/restaurants/{restaurantId}/takings");

  /** Would end the sessions that all other requests need. */
  private static final List<String> ENDING =
      List.of("DELETE /v1/accounts/{name}", "DELETE /v1/sessions");

  private static final int SLOW_ONCE_IN = 100;

  private final List<Operation> operations;
  private final SchemaValueGenerator values;
  private final RecentResponseValues known;
  private final List<Caller> callers;
  private final String host;

  RequestGenerator(
      ApiContract contract, RecentResponseValues known, List<Caller> callers, String host) {
    this.operations = contract.operations();
    this.values = new SchemaValueGenerator(contract, known);
    this.known = known;
    this.callers = List.copyOf(callers);
    this.host = host;
  }

  /** How far a request is from what the contract allows. */
  enum Kind {
    VALID,
    NEARLY_VALID,
    WILD
  }

  /** The bytes to send, and what they were made from. */
  record Made(Operation operation, Caller caller, Payload request) {}

  /**
   * @param guest the guest id and token that the front end gave last, as header lines
   */
  Made next(SplittableRandom random, List<String> guest) {
    Operation operation = operation(random);
    Kind kind = Kind.values()[Math.max(0, random.nextInt(4) - 1)];
    Caller caller = caller(operation, random);
    // The wrong place is in one part only, or the other parts would never be looked at.
    int wrongPart = kind == Kind.VALID ? -1 : random.nextInt(4);
    List<String> lines = new ArrayList<>();
    lines.add(
        operation.method()
            + " "
            + target(operation, wrongPart, random)
            + " HTTP/1.1\r\nHost: "
            + host);
    lines.addAll(caller.headers());
    lines.addAll(guest);
    byte[] body = body(operation, kind, wrongPart == 2, random);
    if (!operation.mediaType().isEmpty()) {
      lines.add("Content-Type: " + operation.mediaType());
      lines.add("Content-Length: " + body.length);
    }
    addHeaders(lines, operation, wrongPart == 3, random);
    byte[] head = (String.join("\r\n", lines) + "\r\n\r\n").getBytes(StandardCharsets.UTF_8);
    byte[] bytes = Arrays.copyOf(head, head.length + body.length);
    System.arraycopy(body, 0, bytes, head.length, body.length);
    return new Made(operation, caller, Payload.of(bytes));
  }

  private Caller caller(Operation operation, SplittableRandom random) {
    if (ENDING.contains(operation.toString())) {
      return known
          .any("session", random)
          .map(session -> Caller.account("one who leaves", session, true))
          .orElseGet(Caller::guest);
    }
    Caller caller = callers.get(random.nextInt(callers.size()));
    return caller.writes() || operation.method().equals("GET") ? caller : Caller.guest();
  }

  private Operation operation(SplittableRandom random) {
    Operation operation = operations.get(random.nextInt(operations.size()));
    boolean isLeftOut = SLOW.contains(operation.toString()) && random.nextInt(SLOW_ONCE_IN) > 0;
    return isLeftOut ? operation(random) : operation;
  }

  private String target(Operation operation, int wrongPart, SplittableRandom random) {
    StringBuilder target = new StringBuilder();
    Matcher variable = VARIABLE.matcher(operation.path());
    while (variable.find()) {
      String value =
          wrongPart == 0
              ? SchemaValueGenerator.odd(random)
              : known.any(variable.group(1), random).orElse("unknown");
      variable.appendReplacement(target, Matcher.quoteReplacement(encoded(value)));
    }
    variable.appendTail(target);
    char before = '?';
    for (JsonNode parameter : operation.parameters()) {
      if (parameter.path("in").asText().equals("query")
          && (parameter.path("required").asBoolean() || random.nextInt(3) == 0)) {
        String name = parameter.path("name").asText();
        boolean isWrong = wrongPart == 1 && random.nextBoolean();
        String value =
            isWrong
                ? SchemaValueGenerator.odd(random)
                : values.valid(name, parameter.path("schema"), random).asText();
        target.append(before).append(name).append('=').append(encoded(value));
        before = '&';
      }
    }
    return wrongPart == 1 && random.nextInt(4) == 0
        ? target
            .append(before)
            .append(encoded(SchemaValueGenerator.odd(random)))
            .append("=%ff")
            .toString()
        : target.toString();
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private byte[] body(Operation operation, Kind kind, boolean isWrong, SplittableRandom random) {
    if (!operation.mediaType().equals("application/json")) {
      return operation.mediaType().isEmpty() ? new byte[0] : MENU;
    }
    boolean isExample = !operation.example().isMissingNode() && random.nextInt(3) == 0;
    JsonNode valid = isExample ? operation.example() : values.valid("", operation.body(), random);
    byte[] body = Json.bytes(isWrong ? values.nearly(valid, random) : valid);
    if (isWrong && kind == Kind.WILD && body.length > 0) {
      body[random.nextInt(body.length)] = (byte) random.nextInt(256);
      return random.nextBoolean() ? body : Arrays.copyOf(body, random.nextInt(body.length));
    }
    return body;
  }

  private void addHeaders(
      List<String> lines, Operation operation, boolean isWrong, SplittableRandom random) {
    for (JsonNode parameter : operation.parameters()) {
      if (parameter.path("name").asText().equals("Idempotency-Key")) {
        // Few keys, so that some are used again for something else.
        lines.add("Idempotency-Key: k-" + Long.toString(random.nextLong() >>> 34, 36));
      }
    }
    if (isWrong) {
      String value = encoded(SchemaValueGenerator.odd(random));
      lines.add(
          switch (random.nextInt(8)) {
            case 0 -> "Authorization: Bearer " + value;
            case 1 -> "Causal-Token: " + value + ",,AQ==";
            case 2 -> "Grapevine-Guest: " + value + ".x";
            case 3 -> "Idempotency-Key: " + value;
            case 4 -> "Cookie: Causal-Token=\"" + value + "; =;;";
            case 5 -> "Last-Event-ID: " + value;
            case 6 -> "Grapevine-Credential: " + value;
            default -> "X-Grapevine-Trace: true";
          });
    }
  }
}
