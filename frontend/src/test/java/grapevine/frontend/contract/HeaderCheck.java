package grapevine.frontend.contract;

import com.fasterxml.jackson.core.JsonProcessingException;
import grapevine.common.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the headers of one exchange against the contract. */
record HeaderCheck(Contract contract, Exchange exchange, List<String> violations) {
  private static final String AUTHORIZATION = "Authorization";

  /** Standard HTTP headers, which the contract does not declare. */
  private static final Set<String> ASKED =
      Set.of(
          "accept",
          "accept-encoding",
          "accept-language",
          "content-language",
          "content-type",
          "content-length",
          "cookie",
          "host",
          "origin",
          "user-agent",
          "x-forwarded-for");

  private static final Set<String> ANSWERED =
      Set.of(
          "access-control-allow-origin",
          "access-control-expose-headers",
          "cache-control",
          "connection",
          "content-encoding",
          "content-length",
          "content-type",
          "date",
          "grapevine-region",
          "strict-transport-security",
          "transfer-encoding",
          "vary",
          "x-accel-buffering",
          "x-content-type-options");

  /**
   * Checks the headers that the contract's introduction promises for all answers.
   *
   * @param declared the headers declared for this answer; pages have their own Cache-Control
   */
  void answerHasAlways(Part declared) {
    if (!declared.has("Cache-Control")
        && !exchange.got().header("Cache-Control").filter("no-store"::equals).isPresent()) {
      violations.add("the answer lacks Cache-Control: no-store");
    }
    if (!exchange.got().header("X-Content-Type-Options").filter("nosniff"::equals).isPresent()) {
      violations.add("the answer lacks X-Content-Type-Options: nosniff");
    }
    if (exchange.got().header("Content-Type").equals(Optional.of("text/event-stream"))
        && !exchange.got().header("X-Accel-Buffering").equals(Optional.of("no"))) {
      violations.add("the stream lacks X-Accel-Buffering: no");
    }
  }

  void answer(Part declared) {
    Map<String, Part> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    declared.names().forEach(name -> byName.put(name, declared.child(name)));
    byName.forEach(
        (name, header) -> {
          List<String> values = exchange.got().headers().values(name);
          if (values.isEmpty() && header.isRequired()) {
            violations.add("the answer lacks the header " + name);
          }
          values.forEach(value -> value("answered " + name, header, value));
        });
    for (String name : exchange.got().headers().names()) {
      if (!byName.containsKey(name) && !ANSWERED.contains(name.toLowerCase(Locale.ROOT))) {
        violations.add("answered the header " + name + ", which is not declared");
      }
    }
  }

  void request(Operation operation) {
    Map<String, Part> declared = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    declared.putAll(operation.parameters("header"));
    declared.forEach(
        (name, header) -> {
          List<String> values = exchange.sent().headers().values(name);
          if (values.isEmpty() && header.isRequired()) {
            violations.add("accepted without the header " + name + ", which is required");
          }
          values.forEach(value -> value("accepted " + name, header, value));
        });
    Set<String> credentials = credentials(operation);
    for (String name : exchange.sent().headers().names()) {
      boolean isKnown =
          declared.containsKey(name)
              || credentials.contains(name)
              || ASKED.contains(name.toLowerCase(Locale.ROOT));
      if (!isKnown) {
        violations.add("accepted the header " + name + ", which is not declared");
      }
    }
  }

  /**
   * The headers that the operation's security schemes allow. A session may come with a guest id.
   */
  private Set<String> credentials(Operation operation) {
    Set<String> headers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    boolean isMet = false;
    for (Part alternative : contract.security(operation)) {
      TreeSet<String> needed = new TreeSet<>();
      alternative.names().forEach(scheme -> needed.add(header(scheme)));
      isMet |= exchange.sent().headers().names().containsAll(needed);
      headers.addAll(needed);
    }
    if (!isMet && !exchange.sent().headers().names().contains("Cookie")) {
      violations.add("accepted without any of the declared credentials");
    }
    if (headers.contains(AUTHORIZATION)) {
      headers.add("Grapevine-Guest");
    }
    return headers;
  }

  private String header(String scheme) {
    Part declared = contract.root().child("components").child("securitySchemes").child(scheme);
    return declared.text("type").equals("http") ? AUTHORIZATION : declared.text("name");
  }

  private void value(String what, Part header, String value) {
    Part json = header.child("content").child("application/json");
    try {
      List<String> wrong =
          json.node().isMissingNode()
              ? contract.schemas().violations(header.schema(), value)
              : contract.schemas().violations(json.schema(), Json.mapper().readTree(value));
      wrong.forEach(each -> violations.add(what + ": " + each));
    } catch (JsonProcessingException e) {
      violations.add(what + ": not JSON");
    }
  }
}
