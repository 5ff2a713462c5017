package grapevine.frontend.http;

import grapevine.ordering.office.AuditedAction;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the contract declares for one operation in {@code x-recent-password} and {@code x-audit}.
 *
 * @param alwaysNeedsPassword whether every request needs a recent password
 * @param sensitiveFields otherwise, a request needs one if it sets any of these
 * @param auditKinds the entries that the operation can add to the audit log
 */
@NullMarked
public record RouteRules(
    boolean alwaysNeedsPassword,
    List<SensitiveField> sensitiveFields,
    List<AuditedAction.Kind> auditKinds) {
  public static final RouteRules NONE = new RouteRules(false, List.of(), List.of());

  /**
   * A field of the body, or a query parameter of a GET. The contract writes it as {@code
   * publicUrl}, or as {@code approved!=false}.
   *
   * @param harmlessValue null if every value needs the password
   */
  public record SensitiveField(String name, @Nullable String harmlessValue) {
    static SensitiveField parse(String text) {
      String[] parts = text.split("!=", 2);
      return new SensitiveField(parts[0], parts.length == 2 ? parts[1] : null);
    }
  }

  /**
   * A changing operation that declares nothing needs the password, so an oversight opens no hole.
   *
   * @param entries the operation's keys with their values, as the contract writes them
   */
  static RouteRules parse(boolean isGet, Map<String, String> entries) {
    String password = entries.getOrDefault("x-recent-password", Boolean.toString(!isGet));
    boolean isAlways = password.equals("true");
    return new RouteRules(
        isAlways,
        isAlways ? List.of() : items(password).map(SensitiveField::parse).toList(),
        items(entries.getOrDefault("x-audit", "false")).map(AuditedAction.Kind::valueOf).toList());
  }

  private static Stream<String> items(String value) {
    if (value.equals("false")) {
      return Stream.of();
    }
    if (!value.startsWith("[") || !value.endsWith("]")) {
      throw new IllegalStateException("the contract needs false or a list in place of " + value);
    }
    return Stream.of(value.substring(1, value.length() - 1).split(",")).map(String::strip);
  }
}
