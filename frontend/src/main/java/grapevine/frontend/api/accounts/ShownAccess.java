package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.access.ListAccess;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.Ending;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An entry of access as clients see it. {@link ListAccess.Item} explains the fields. */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShownAccess(
    AccessKind kind,
    String id,
    @Nullable String restaurantId,
    @Nullable String name,
    @Nullable StaffRole job,
    @Nullable String grantedBy,
    @Nullable String grantedAt,
    @Nullable String keptBy,
    List<String> reasonsToCheck) {
  /** The reason of an entry that is in question only because whoever granted or kept it is. */
  private static final String PASSED_ON = "PASSED_ON";

  static ShownAccess of(ListAccess.Item item, boolean isQuestioned) {
    List<String> endings = item.reasonsToCheck().stream().map(Ending::name).toList();
    return new ShownAccess(
        item.entry().kind(),
        item.entry().id(),
        item.entry().restaurantId(),
        item.name(),
        item.job(),
        item.grantedBy(),
        item.grantedAtMillis() == null ? null : Rfc3339.ofMillis(item.grantedAtMillis()),
        item.keptBy(),
        isQuestioned && endings.isEmpty() ? List.of(PASSED_ON) : endings);
  }

  static ShownAccess ofAddress(String accountId, String email, Ending reason) {
    return new ShownAccess(
        AccessKind.EMAIL_ADDRESS,
        accountId,
        null,
        email,
        null,
        null,
        null,
        null,
        List.of(reason.name()));
  }
}
