package grapevine.faults.requests;

import java.util.List;

/**
 * The identity with which a generated request is sent.
 *
 * @param headers that identify the caller; none for a guest
 * @param writes false for callers with so many permissions that their writes could change the
 *     orders of others, which must stay as they are
 */
public record Caller(String name, List<String> headers, boolean writes) {
  public Caller {
    headers = List.copyOf(headers);
  }

  public static Caller guest() {
    return new Caller("guest", List.of(), true);
  }

  /** Somebody with a session. */
  public static Caller account(String name, String session, boolean writes) {
    return new Caller(name, List.of("Authorization: Bearer " + session), writes);
  }
}
