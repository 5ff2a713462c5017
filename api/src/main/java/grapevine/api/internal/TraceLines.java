package grapevine.api.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats a call's trace for --trace: the statuses of the replica managers, those that the front
 * end asked, and the vector timestamp of the session's causal token before and after. An update
 * does not raise that timestamp. The token names the update's records instead.
 */
final class TraceLines {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private TraceLines() {}

  static List<String> of(String header) {
    JsonNode trace;
    try {
      trace = MAPPER.readTree(header);
    } catch (JsonProcessingException e) {
      return List.of("trace: " + header);
    }
    List<String> lines = new ArrayList<>();
    lines.add("  statuses " + entries(trace.path("statuses"), " ", ", "));
    trace.path("calls").forEach(call -> lines.add(call(call)));
    String before = timestamp(trace, "before");
    String after = timestamp(trace, "after");
    lines.add("  timestamp before " + before);
    List<String> dependencies = dependencies(trace);
    if (!before.equals(after)) {
      lines.add("  timestamp after  " + after);
    } else if (dependencies.isEmpty()) {
      lines.add("  timestamp after  unchanged");
    }
    lines.addAll(dependencies);
    return lines;
  }

  /** One line for each update of the request that the timestamp does not count yet. */
  private static List<String> dependencies(JsonNode trace) {
    List<String> lines = new ArrayList<>();
    for (JsonNode call : trace.path("calls")) {
      boolean isCounted = false;
      for (JsonNode each : call.path("records")) {
        long seen = trace.path("after").path(each.path("origin").asText()).asLong();
        isCounted |= seen >= each.path("number").asLong();
      }
      if (!isCounted && !records(call).isEmpty()) {
        lines.add("  the client now depends on " + String.join(" or ", records(call)));
      }
    }
    return lines;
  }

  /** The header leaves out counters of 0. A learner should see one for each replica manager. */
  private static String timestamp(JsonNode trace, String when) {
    ObjectNode counters = MAPPER.createObjectNode();
    trace.path("statuses").properties().forEach(each -> counters.put(each.getKey(), 0));
    trace.path(when).properties().forEach(each -> counters.set(each.getKey(), each.getValue()));
    return entries(counters, ":", " ");
  }

  private static String call(JsonNode call) {
    String kind = call.path("kind").asText().toLowerCase(Locale.ROOT).replace('_', ' ');
    List<String> records = records(call);
    String logged = records.isEmpty() ? "" : "; logged as " + String.join(" and ", records);
    return "  " + kind + ": " + askedAndAnswered(call) + logged;
  }

  private static List<String> records(JsonNode call) {
    List<String> records = new ArrayList<>();
    call.path("records")
        .forEach(each -> records.add(each.path("origin").asText() + ":" + each.path("number")));
    return records;
  }

  private static String askedAndAnswered(JsonNode call) {
    return "asked %s; answered %s"
        .formatted(names(call.path("asked")), names(call.path("answered")));
  }

  private static String names(JsonNode list) {
    List<String> names = new ArrayList<>();
    list.forEach(name -> names.add(name.asText()));
    return names.isEmpty() ? "none" : String.join(", ", names);
  }

  private static String entries(JsonNode object, String afterKey, String between) {
    List<String> parts = new ArrayList<>();
    object
        .properties()
        .forEach(entry -> parts.add(entry.getKey() + afterKey + entry.getValue().asText()));
    return parts.isEmpty() ? "none" : String.join(between, parts);
  }
}
