package grapevine.frontend.api.photos;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Pictures;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PhotoApiTest {
  private static final String PHOTOS = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/photos";
  private static final byte[] JPEG = Pictures.jpeg(400, 300);

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private String[] owner;

  @BeforeEach
  void logIn() {
    frontEnd.cluster().raiseLevel();
    owner = new String[] {"Authorization", frontEnd.bearer("olga", Role.RESTAURANT)};
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "olga");
  }

  @Test
  void a_photo_is_stored_once_fetched_once_and_kept_by_browsers_for_ever() throws IOException {
    String picture = frontEnd.file(PHOTOS, JPEG, owner).text("picture");
    assertThat(
            frontEnd
                .send(frontEnd.request(PHOTOS, owner).post(chunked(JPEG)).build())
                .text("picture"))
        .isEqualTo(picture);
    assertThat(frontEnd.cluster().photos().blobs())
        .containsOnlyKeys(picture.substring("/photos/".length()));
    for (int i = 0; i < 2; i++) {
      try (Response small = frontEnd.stream(picture + "/small")) {
        assertThat(small.header("Cache-Control")).isEqualTo("public, max-age=31536000, immutable");
        assertThat(small.headers("Set-Cookie")).isEmpty();
        assertThat(Pictures.read(small.body().bytes()).getWidth()).isEqualTo(240);
      }
    }
    assertThat(frontEnd.cluster().photos().reads()).isEqualTo(1);
    for (String path :
        List.of(
            picture,
            picture + "/original",
            "/photos/x/small",
            "/photos/" + "0".repeat(64) + "/small")) {
      assertThat(frontEnd.get(path).refusal()).as(path).isEqualTo("404 NOT_FOUND");
    }
  }

  @Test
  void without_its_disks_nothing_is_confirmed_and_no_failure_is_kept() throws IOException {
    String picture = frontEnd.file(PHOTOS, JPEG, owner).text("picture");
    frontEnd.cluster().photos().setDown(true);
    assertThat(frontEnd.file(PHOTOS, JPEG, owner).refusal()).isEqualTo("503 NO_REPLICA_AVAILABLE");
    assertThat(frontEnd.get(picture + "/large").header("Cache-Control")).isEqualTo("no-store");
    frontEnd.cluster().photos().setDown(false);
    try (Response large = frontEnd.stream(picture + "/large")) {
      assertThat(large.code()).isEqualTo(200);
    }
  }

  @Test
  void a_refusal_names_its_cause() {
    HttpAnswer cut = frontEnd.file(PHOTOS, Arrays.copyOf(JPEG, 900), owner);
    assertThat(cut.refusal()).isEqualTo("422 PHOTO_REFUSED");
    assertThat(cut.text("reason")).isEqualTo("CUT_OFF");
    assertThat(frontEnd.file(PHOTOS, "", owner).text("reason")).isEqualTo("EMPTY");
    String[] operator = {"Authorization", frontEnd.bearer("boss", Role.OPERATOR)};
    assertThat(frontEnd.file("/v1/restaurants/none/photos", JPEG, operator).refusal())
        .isEqualTo("404 RESTAURANT_UNKNOWN");
    assertThat(frontEnd.cluster().photos().blobs()).isEmpty();
  }

  /** Browsers send their whole body before they read, so the connection must stay open. */
  @Test
  void a_refused_body_is_discarded() throws IOException {
    byte[] huge = new byte[(25 << 20) + 1];
    try (Socket socket = begun(owner[1], huge.length, "")) {
      assertThat(firstLine(socket)).contains(" 413 ");
      socket.getOutputStream().write(huge);
      socket
          .getOutputStream()
          .write(Pictures.latin("GET /none HTTP/1.1\r\nHost: here\r\nConnection: close\r\n\r\n"));
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("HTTP/1.1 404 ");
    }
  }

  @Test
  void a_body_in_chunks_has_the_same_bound() {
    // Time is stepped only while the client waits, so it must not write before it is asked to.
    var request = frontEnd.request(PHOTOS, owner).header("Expect", "100-continue");
    assertThat(frontEnd.send(request.post(chunked(new byte[(25 << 20) + 1])).build()).refusal())
        .isEqualTo("413 BODY_TOO_LARGE");
    assertThat(frontEnd.file(PHOTOS, JPEG, owner).status()).isEqualTo(200);
  }

  @Test
  void rights_and_length_are_judged_before_the_body_is_sent() throws IOException {
    String stranger = frontEnd.bearer("oak", Role.RESTAURANT);
    for (String expect : List.of("", "Expect: 100-continue\r\n")) {
      try (Socket foreign = begun(stranger, 20_000_000, expect);
          Socket huge = begun(owner[1], 900_000_000, expect)) {
        assertThat(firstLine(foreign)).contains(" 403 ");
        assertThat(firstLine(huge)).contains(" 413 ");
      }
    }
  }

  @Test
  void a_file_for_which_there_is_no_room_has_to_wait() throws IOException {
    try (Socket slow = begun(owner[1], 25 << 20, "Expect: 100-continue\r\n")) {
      assertThat(firstLine(slow)).contains(" 100 ");
      HttpAnswer second = frontEnd.file(PHOTOS, JPEG, owner);
      assertThat(second.refusal()).isEqualTo("503 OVERLOADED");
      assertThat(second.header("Retry-After")).isEqualTo("1");
      // The sender gives up, and the room is free again when that has been answered.
      slow.shutdownOutput();
      assertThat(new String(slow.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("HTTP/1.1 400 ");
    }
    assertThat(frontEnd.file(PHOTOS, JPEG, owner).status()).isEqualTo(200);
  }

  private Socket begun(String bearer, int bytes, String moreHeaders) throws IOException {
    Socket socket = frontEnd.uncheckedClient().socketFactory().createSocket();
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), frontEnd.port()));
    socket.setSoTimeout(50_000);
    String head =
        "POST %s HTTP/1.1\r\nHost: here\r\nAuthorization: %s\r\nContent-Length: %d\r\n%s\r\n";
    socket
        .getOutputStream()
        .write(Pictures.latin(head.formatted(PHOTOS, bearer, bytes, moreHeaders)));
    return socket;
  }

  private static String firstLine(Socket socket) throws IOException {
    return new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
        .readLine();
  }

  private static RequestBody chunked(byte[] bytes) {
    return new RequestBody() {
      @Override
      public MediaType contentType() {
        return MediaType.get("image/jpeg");
      }

      @Override
      public void writeTo(BufferedSink sink) throws IOException {
        sink.write(bytes);
      }
    };
  }
}
