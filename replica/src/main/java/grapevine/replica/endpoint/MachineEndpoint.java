package grapevine.replica.endpoint;

import grapevine.common.machine.OfficeCall;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the machines of {@code grapevine serve} call each other at their replica managers' ports,
 * which are encrypted and authenticated already. Every request is a POST of JSON.
 */
@NullMarked
public record MachineEndpoint(Service service) {
  public static final String PREFIX = "/machine/";

  /** Open to everybody, because the request carries an invitation. */
  public static final String JOIN = PREFIX + "join";

  /** For a replica manager that runs on its own. */
  public static final Service NONE =
      (path, body) -> {
        throw new Refused("this replica manager was not started by grapevine serve");
      };

  /** Answers the requests. It may block. */
  public interface Service {
    /** Returns a record, which is sent as JSON. */
    Object answer(String path, byte[] body) throws Refused;
  }

  /** The message tells the operator at the other machine what to do. */
  public static final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    public Refused(String message) {
      super(message);
    }
  }

  void serve(String path, byte[] body, HttpExchange exchange) {
    if (path.equals(OfficeCall.PATH) && service.equals(NONE)) {
      exchange.refuse(404, "NOT_FOUND", "only grapevine serve makes backups and lists problems");
      return;
    }
    if (EndpointPermissions.certificates(exchange.request()) == null) {
      exchange.refuse(
          403, "ENCRYPTION_REQUIRED", "use https, so that nobody else can read the response");
      return;
    }
    try {
      exchange.give(service.answer(path, body));
    } catch (Refused e) {
      exchange.refuse(409, "REFUSED", String.valueOf(e.getMessage()));
    }
  }
}
