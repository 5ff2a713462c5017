package grapevine.replica.endpoint;

import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.JsonRefused;
import grapevine.common.tls.ProcessIdentity;
import grapevine.protocol.MemberId;
import grapevine.replica.link.PeerTargets;
import grapevine.replica.member.MemberAdmin;
import grapevine.replica.member.MemberClient;
import grapevine.replica.process.Problem;
import grapevine.replica.process.ReplicaConfiguration;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Serves the list of members over HTTP, and requests from operators and new members to change it.
 */
public final class MemberEndpoint {
  static final String LEAVE = "/admin/leave";
  public static final String RETIRE = "/admin/retire";
  public static final Map<String, String> METHODS =
      Map.of(MemberClient.MEMBERS, "GET", MemberClient.JOIN, "POST", RETIRE, "POST", LEAVE, "POST");

  private record Join(String name, String incarnation, String address) {}

  /**
   * @param frontEnd null for a replica manager
   */
  private record Retire(String name, Boolean frontEnd) {}

  private final MemberAdmin admin;

  public MemberEndpoint(MemberAdmin admin) {
    this.admin = admin;
  }

  /**
   * @param body the request's body; empty if the path needs none
   * @param caller whom the caller's certificate names
   */
  public void serve(
      String path,
      byte[] body,
      Optional<ProcessIdentity> caller,
      Response response,
      Callback callback) {
    MemberAdmin.Answer answer = new HttpAnswer(response, callback);
    try {
      switch (path) {
        case MemberClient.JOIN -> join(Json.read(body, Join.class), caller, answer);
        case RETIRE -> retire(Json.read(body, Retire.class), answer);
        case LEAVE -> admin.leave(answer);
        default -> answer.give(admin.page());
      }
    } catch (JsonRefused e) {
      answer.refuse(400, e.code(), e.pointer() + " " + e.getMessage());
    }
  }

  private void join(Join asked, Optional<ProcessIdentity> caller, MemberAdmin.Answer answer) {
    if (caller.filter(one -> isOther(one, asked.name)).isPresent()) {
      answer.refuse(403, "NOT_ALLOWED", caller.get() + " cannot join as " + asked.name);
      return;
    }
    MemberId member;
    try {
      if (asked.name == null || !ReplicaConfiguration.NAME.matcher(asked.name).matches()) {
        throw new IllegalArgumentException("a name has 1 to 32 letters, digits, '-' and '_'");
      }
      member = new MemberId(asked.name, Long.parseUnsignedLong(asked.incarnation, 16));
      HostPort address = HostPort.parse(String.valueOf(asked.address));
      if (!member.isKnown() || address.port() == 0 || PeerTargets.isWildcard(address)) {
        throw new IllegalArgumentException("an incarnation, and an address that others can reach");
      }
    } catch (IllegalArgumentException e) {
      answer.refuse(
          400,
          "FIELD_INVALID",
          "name, incarnation (hex) and address are needed: " + e.getMessage());
      return;
    }
    admin.join(member, asked.address, answer);
  }

  private static boolean isOther(ProcessIdentity caller, String name) {
    return caller.role() == ProcessIdentity.Role.REPLICA_MANAGER && !caller.name().equals(name);
  }

  private void retire(Retire asked, MemberAdmin.Answer answer) {
    if (asked.name == null) {
      answer.refuse(400, "FIELD_INVALID", "name whom to retire: {\"name\":\"rm3\"}");
    } else if (Boolean.TRUE.equals(asked.frontEnd)) {
      admin.retireFrontEnd(asked.name, answer);
    } else {
      admin.retire(asked.name, answer);
    }
  }

  private record HttpAnswer(Response response, Callback callback) implements MemberAdmin.Answer {
    @Override
    public void give(Object page) {
      response.setStatus(200);
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
      response.write(true, ByteBuffer.wrap(Json.bytes(page)), callback);
    }

    @Override
    public void refuse(int status, String code, String detail) {
      if (status == 503) {
        response.getHeaders().put(HttpHeader.RETRY_AFTER, 1);
      }
      Problem.of(status, code, detail).write(response, callback);
    }
  }
}
