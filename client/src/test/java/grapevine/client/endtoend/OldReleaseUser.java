package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.Call;
import grapevine.api.internal.FrontEndFailover;
import grapevine.api.internal.SessionFile;
import grapevine.common.Json;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.imageio.ImageIO;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.RequestBody;

/**
 * A user whose data was stored by an old release, with the responses that the user received at the
 * time. It uses plain paths and JSON, like a program written for that release. {@link Customer} is
 * unsuitable, because it changes with the client.
 */
final class OldReleaseUser {

  private final String name;
  private final String password;
  private final Path sessionFile;
  private final SessionFile session;
  private final FrontEndFailover frontEnds;
  private final TreeMap<String, JsonNode> saw = new TreeMap<>();
  private AtomicReference<String> newestToken = new AtomicReference<>();

  /**
   * @param password null for a guest
   * @param folder the folder of the session file
   */
  OldReleaseUser(String name, String password, String frontEnd, Path folder) {
    this.name = name;
    this.password = password;
    this.sessionFile = folder.resolve(name + ".json");
    this.session = new SessionFile(sessionFile, notice -> {});
    this.frontEnds =
        new FrontEndFailover(
            List.of(HttpUrl.get(frontEnd)),
            session,
            Polling.PATIENCE,
            notice -> {},
            FrontEndFailover.SILENT,
            FrontEndFailover.Pause.SLEEPING);
  }

  /** Restores a user from what {@link #kept} returned, and logs in again. */
  static OldReleaseUser of(String name, JsonNode kept, String frontEnd, Path folder)
      throws IOException {
    Files.writeString(folder.resolve(name + ".json"), kept.path("session").toString());
    OldReleaseUser resident =
        new OldReleaseUser(name, kept.path("password").textValue(), frontEnd, folder);
    for (Map.Entry<String, JsonNode> seen : kept.path("saw").properties()) {
      resident.saw.put(seen.getKey(), seen.getValue());
    }
    resident.logIn();
    return resident;
  }

  /** The password, session and answers of this user, without the login. */
  ObjectNode kept() throws IOException {
    ObjectNode kept = Json.mapper().createObjectNode().put("password", password);
    ObjectNode stored = (ObjectNode) Json.mapper().readTree(Files.readString(sessionFile));
    kept.set("session", stored.putNull("login"));
    kept.set("saw", Json.mapper().valueToTree(saw));
    return kept;
  }

  /**
   * From now on, the two users share one causal token, so that each sees what the other has just
   * done. With tokens of their own, a replica manager that is behind could answer.
   */
  OldReleaseUser following(OldReleaseUser other) {
    newestToken = other.newestToken;
    return this;
  }

  private Answer send(Call call) {
    String token = newestToken.get();
    if (token != null) {
      session.replace(session.session().withCausalToken(token));
    }
    Answer answer = frontEnds.send(call);
    newestToken.set(session.session().causalToken());
    return answer;
  }

  void signUp(String role, String credential) {
    ObjectNode body = Json.mapper().createObjectNode().put("name", name).put("password", password);
    if (role != null) {
      body.put("role", role);
    }
    send(new Call("POST", "/v1/accounts", body, key(), credential, null, false));
    logIn();
  }

  private void logIn() {
    if (password != null) {
      frontEnds.logIn(name, password, null);
      newestToken.set(session.session().causalToken());
    }
  }

  /** Stores the current answer for this path. */
  void see(String path) {
    saw.put(path, get(path));
  }

  /** The stored answers, by path. */
  Map<String, JsonNode> saw() {
    return saw;
  }

  JsonNode get(String path) {
    return send(Call.get(path)).json();
  }

  JsonNode post(String path, String json) {
    return send(Call.write(path, tree(json), key())).json();
  }

  /** Waits until the erasure of this answer is complete. */
  void awaitErasure(JsonNode asked) {
    String path = "/v1/erasures/" + asked.path("id").asText();
    await().until(() -> get(path), erasure -> erasure.path("stage").asText().equals("COMPLETE"));
  }

  void put(String path, String json) {
    send(new Call("PUT", path, tree(json), key(), null, null, false));
  }

  /** Uploads a photo of one colour for the restaurant at this path, and returns its picture. */
  String upload(String restaurant, int colour) {
    RequestBody file = RequestBody.create(picture(colour), MediaType.get("image/png"));
    return send(new Call("POST", restaurant + "/photos", null, key(), null, file, false))
        .json()
        .path("picture")
        .asText();
  }

  /** A PNG file of one colour. */
  static byte[] picture(int colour) {
    int[] pixels = new int[320 * 240];
    Arrays.fill(pixels, colour);
    BufferedImage image = new BufferedImage(320, 240, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, 320, 240, pixels, 0, 320);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try {
      ImageIO.write(image, "png", file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.toByteArray();
  }

  /** The header of a new session, for requests that the library would repeat. */
  String authorization() {
    return "Bearer " + frontEnds.logIn(name, password, null).json().path("session").asText();
  }

  void delete(String path) {
    send(new Call("DELETE", path, null, key(), null, null, false));
  }

  private static JsonNode tree(String json) {
    try {
      return Json.mapper().readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(json, e);
    }
  }

  private static String key() {
    return UUID.randomUUID().toString();
  }
}
