package grapevine.client.json;

import java.util.List;

/** The members of the cluster, as the replica manager {@code name} knows them. */
public record Members(String name, boolean majority, String leader, List<Member> members) {
  /** {@code cut} is the number of a retired member's last record, else null. */
  public record Member(
      String name,
      String state,
      String address,
      String incarnation,
      Long cut,
      Long lastHeardMillis) {}
}
