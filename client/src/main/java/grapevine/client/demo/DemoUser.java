package grapevine.client.demo;

import grapevine.api.ConnectionSettings;
import grapevine.api.Request;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.request.WaitIndicator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A user in the demo. Each demo user has a separate session and a preferred front end, and fails
 * over to the other front ends.
 */
record DemoUser(String name, Connection api) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** {@code frontEnd} is the number of the preferred front end, counted from 1. */
  static DemoUser on(
      DemoCluster stage, String name, int frontEnd, String device, DemoNarrator narrator) {
    List<String> urls = new ArrayList<>(stage.frontEnds());
    urls.add(0, urls.remove(frontEnd - 1));
    ConnectionSettings settings =
        ConnectionSettings.of(urls.toArray(String[]::new))
            .withTimeout(TIMEOUT)
            .withSessionFile(stage.folder().resolve(device + ".json"))
            .withNotices(notice -> narrator.says(name, "(her device) " + notice));
    return new DemoUser(
        name,
        new Connection(
            settings,
            new WaitIndicator(narrator.screen().err(), false),
            narrator.screen().region()::set));
  }

  ApiResponse send(Request request) {
    return api.send(request);
  }

  void move(String orderId, String word) {
    send(Requests.move(orderId, word, Requests.StatusChange.PLAIN));
  }

  void becomeOwnerOf(String restaurantId, String credential) {
    send(
        Requests.changeSetting(restaurantId, "owner", JsonCodec.write("account", name))
            .withCredential(credential));
  }
}
