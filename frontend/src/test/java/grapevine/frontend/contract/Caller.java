package grapevine.frontend.contract;

import grapevine.frontend.http.ProblemCode;
import java.util.List;
import java.util.Set;

/**
 * Somebody who calls operations, and what the contract promises them.
 *
 * @param roles the values of x-roles that mean this caller
 * @param scheme the security scheme whose credential the caller has; null for guests and accounts
 * @param refusal what operations answer that read the caller's credential; null if it is right
 */
public record Caller(String name, Set<String> roles, String scheme, ProblemCode refusal) {
  public static final String ACCOUNT = "account";
  public static final String SUCCESS = "success";

  private static final String ORDER = "/v1/orders/{orderId}";

  /** What the request should get: "success", "403", or "401 SESSION_EXPIRED". */
  public String expected(Sample sample) {
    Operation operation = sample.operation();
    if (operation.roles().contains("stripe")) {
      return "400 " + ProblemCode.SIGNATURE_INVALID;
    }
    if (scheme != null && isRead(scheme, operation)) {
      return SUCCESS;
    }
    if (refusal != null && operation.declares(refusal)) {
      return refusal.status() + " " + refusal;
    }
    if (isOneOf(sample.roles())) {
      return SUCCESS;
    }
    boolean isHidden = isOpenToGuests(operation) && operation.path().startsWith(ORDER);
    if (isHidden) {
      return seesOrder() && operation.statuses().contains("403") ? "403" : "404";
    }
    return roles.contains(ACCOUNT) && isRead("session", operation) ? "403" : "401";
  }

  private static boolean isRead(String scheme, Operation operation) {
    return Contract.shipped().security(operation).stream().anyMatch(each -> each.has(scheme));
  }

  private static boolean isOpenToGuests(Operation operation) {
    return Contract.shipped().security(operation).stream().anyMatch(each -> each.names().isEmpty());
  }

  private boolean isOneOf(List<String> allowed) {
    return allowed.stream().anyMatch(roles::contains);
  }

  private boolean seesOrder() {
    return Contract.shipped().operations().stream()
        .filter(operation -> operation.path().equals(ORDER) && operation.method().equals("GET"))
        .anyMatch(operation -> isOneOf(operation.roles()));
  }
}
