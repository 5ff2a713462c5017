package grapevine.frontend.contract;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.http.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import okhttp3.HttpUrl;

/**
 * One method of one path.
 *
 * @param pattern the path's segments
 * @param item the path's part of the contract
 */
public record Operation(String method, String path, List<String> pattern, Part item) {

  Operation(String method, String path, Part item) {
    this(method, path, List.of(path.substring(1).split("/", -1)), item);
  }

  Part part() {
    return item.child(method.toLowerCase(Locale.ROOT));
  }

  /** Who may call it, by the contract's x-roles. */
  public List<String> roles() {
    return part().child("x-roles").words();
  }

  /** The value of one of its keys, such as x-audit. */
  public JsonNode declared(String key) {
    return part().child(key).node();
  }

  /** The names of a GET's query parameters, or of the fields of another request's body. */
  public List<String> fields() {
    return method.equals("GET")
        ? List.copyOf(parameters("query").keySet())
        : part()
            .child("requestBody")
            .child("content")
            .child("application/json")
            .child("schema")
            .child("properties")
            .names();
  }

  /** The parameters in this place: query, header or path. */
  public Map<String, Part> parameters(String in) {
    List<Part> all = new ArrayList<>(item.child("parameters").children());
    all.addAll(part().child("parameters").children());
    Map<String, Part> found = new LinkedHashMap<>();
    for (Part parameter : all) {
      if (parameter.text("in").equals(in)) {
        found.put(parameter.text("name"), parameter);
      }
    }
    return found;
  }

  TreeSet<String> statuses() {
    return new TreeSet<>(part().child("responses").names());
  }

  /** The response declared for this status, or the default response. */
  Optional<Part> response(int status) {
    Part responses = part().child("responses");
    String name = responses.has(Integer.toString(status)) ? Integer.toString(status) : "default";
    return responses.has(name) ? Optional.of(responses.child(name)) : Optional.empty();
  }

  /** The problem codes that are declared for this status. */
  List<String> codes(String status) {
    Part schema =
        part()
            .child("responses")
            .child(status)
            .child("content")
            .child("application/problem+json")
            .child("schema")
            .child("allOf");
    return schema.node().isMissingNode()
        ? List.of()
        : schema.children().get(1).child("properties").child("code").child("enum").words();
  }

  /** Whether it can be refused with this code. */
  public boolean declares(ProblemCode code) {
    return statuses().stream().anyMatch(status -> codes(status).contains(code.name()));
  }

  boolean isStream() {
    return response(200).filter(ok -> ok.child("content").has("text/event-stream")).isPresent();
  }

  boolean matches(HttpUrl url) {
    List<String> segments = url.pathSegments();
    if (pattern.size() != segments.size()) {
      return false;
    }
    for (int i = 0; i < pattern.size(); i++) {
      if (!pattern.get(i).equals(segments.get(i)) && !pattern.get(i).startsWith("{")) {
        return false;
      }
    }
    return true;
  }

  /** The values of the names in braces, in a URL that matches. */
  Map<String, String> captures(HttpUrl url) {
    Map<String, String> captures = new LinkedHashMap<>();
    for (int i = 0; i < pattern.size(); i++) {
      String name = pattern.get(i);
      if (name.startsWith("{")) {
        captures.put(name.substring(1, name.length() - 1), url.pathSegments().get(i));
      }
    }
    return captures;
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
