package grapevine.client.json;

import java.util.List;

/** Who the session belongs to. {@code account} is null for a guest. */
public record Caller(
    String customerId, Account account, String expiresAt, List<String> restaurants) {
  public record Account(String name, String role, String createdAt, boolean deleted) {}
}
