package grapevine.frontend.fake;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.ordering.accounts.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import okhttp3.Response;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Somebody who calls the API. Bodies have single quotes for double ones. */
public final class Person {
  private final RunningFrontEnd frontEnd;
  private final List<String> headers;

  private Person(RunningFrontEnd frontEnd, String... headers) {
    this.frontEnd = frontEnd;
    this.headers = List.of(headers);
  }

  /** A new guest. */
  public static Person guest(RunningFrontEnd frontEnd) {
    return new Person(
        frontEnd, "Grapevine-Guest", frontEnd.get("/v1/sessions").header("Grapevine-Guest"));
  }

  /** An account whose id is its name, with a session of its first password. */
  public static Person account(RunningFrontEnd frontEnd, String name, Role role) {
    return new Person(frontEnd, "Authorization", frontEnd.bearer(name, role));
  }

  public static Person withCredential(RunningFrontEnd frontEnd) {
    return new Person(frontEnd, "Grapevine-Credential", RunningFrontEnd.KEY.linkCredential());
  }

  /** The same person on a page in this language. */
  public Person speaking(String language) {
    return new Person(frontEnd, headers("Content-Language", language));
  }

  /** The same person behind this internet address, as a trusted proxy names it. */
  public Person at(String address) {
    return new Person(frontEnd, headers("X-Forwarded-For", address));
  }

  /** Creates an account through the API, and returns it logged in. */
  public Person signUp(String name, Role role) {
    done(
        post(
            "/v1/accounts",
            "{'name':'%s','password':'%s','role':'%s'}"
                .formatted(name, FakeCluster.PASSWORD, role)));
    return logIn(name, FakeCluster.PASSWORD);
  }

  public HttpAnswer tryLogIn(String name, String password) {
    return frontEnd.post(
        "/v1/sessions", json("{'name':'%s','password':'%s'}".formatted(name, password)));
  }

  public Person logIn(String name, String password) {
    return withSessionOf(tryLogIn(name, password));
  }

  /** The same session, after the person has entered the password again. */
  public Person withPassword() {
    return withSessionOf(put("/v1/sessions", "{'password':'" + FakeCluster.PASSWORD + "'}"));
  }

  public Person withSessionOf(HttpAnswer loggedIn) {
    return new Person(
        frontEnd, "Authorization", "Bearer " + done(loggedIn).path("session").asText());
  }

  /** Ends this person's session too. The answer has the new one. */
  public HttpAnswer logOutEverywhere() {
    return post("/v1/sessions/others", "{'password':'" + FakeCluster.PASSWORD + "'}");
  }

  public HttpAnswer get(String path) {
    return frontEnd.get(path, headers());
  }

  /** A CSV file that may be read, as it was sent. */
  public String download(String path) throws IOException {
    try (Response file = frontEnd.stream(path, headers())) {
      // Not string(), which would drop a byte order mark.
      String text = new String(file.body().bytes(), StandardCharsets.UTF_8);
      assertThat(file.code()).as(text).isEqualTo(200);
      return text;
    }
  }

  /** The rows of a CSV file, each with its cells by their headings. */
  public List<Map<String, String>> rows(String path) throws IOException {
    CSVFormat format = CSVFormat.RFC4180.builder().setHeader().get();
    try (CSVParser rows = CSVParser.parse(download(path).replace("\uFEFF", ""), format)) {
      return rows.stream().map(CSVRecord::toMap).toList();
    }
  }

  /** The ids in a list that may be read. */
  public List<String> ids(String path) {
    List<String> ids = new ArrayList<>();
    done(get(path)).path("items").forEach(item -> ids.add(item.path("id").asText()));
    return ids;
  }

  public HttpAnswer post(String path, String body) {
    return post(path, body, UUID.randomUUID().toString());
  }

  public HttpAnswer post(String path, String body, String key) {
    return frontEnd.post(path, json(body), headers("Idempotency-Key", key));
  }

  /** For the POSTs that write nothing. */
  public HttpAnswer ask(String path, String body) {
    return frontEnd.post(path, json(body), headers());
  }

  /** Gives commands such as accept, which must succeed. Returns the last answer. */
  public JsonNode work(String orderId, String... commands) {
    JsonNode answer = null;
    for (String command : commands) {
      answer = done(command(orderId, command));
    }
    return answer;
  }

  public HttpAnswer command(String orderId, String command) {
    return post("/v1/orders/" + orderId + "/" + command, "{}");
  }

  public HttpAnswer put(String path, String body, String... more) {
    return frontEnd.put(path, json(body), headers(more));
  }

  public HttpAnswer delete(String path) {
    return frontEnd.send(frontEnd.request(path, headers()).delete().build());
  }

  /** Opens a stream, which the caller must close. */
  public Response watch(String thing) throws IOException {
    Response stream = frontEnd.stream("/v1/events?watch=" + thing, headers());
    assertThat(stream.code()).as(thing).isEqualTo(200);
    return stream;
  }

  private String[] headers(String... more) {
    return Stream.concat(headers.stream(), Stream.of(more)).toArray(String[]::new);
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"');
  }
}
