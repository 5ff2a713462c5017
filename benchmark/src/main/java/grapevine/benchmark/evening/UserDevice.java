package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import java.util.List;

/**
 * One user's device: the user's identity, and the front end that the device uses until a request to
 * it fails.
 */
final class UserDevice {
  private final String identity;
  private final List<FrontEndAddress> frontEnds;
  private int turn;

  /**
   * @param identity the header that says who this is
   */
  UserDevice(String identity, List<FrontEndAddress> frontEnds, int turn) {
    this.identity = identity;
    this.frontEnds = frontEnds;
    this.turn = turn;
  }

  /** The same person with a second device, for another thread. */
  UserDevice twin() {
    return new UserDevice(identity, frontEnds, turn);
  }

  /** The header that says who this is. */
  String identity() {
    return identity;
  }

  FrontEndAddress frontEnd() {
    return frontEnds.get(turn % frontEnds.size());
  }

  /** Turns to the next front end, unless another request of this client has done so. */
  void leave(FrontEndAddress failed) {
    if (failed.equals(frontEnd())) {
      turn++;
    }
  }

  /**
   * The start of a request, to which more headers can be added.
   *
   * @param token null for none
   */
  String head(String method, String path, String token) {
    return method
        + " "
        + path
        + " HTTP/1.1\r\nHost: 127.0.0.1\r\n"
        + identity
        + "\r\n"
        + (token == null ? "" : "Causal-Token: " + token + "\r\n");
  }
}
