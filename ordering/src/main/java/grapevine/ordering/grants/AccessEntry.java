package grapevine.ordering.grants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedStorageSchema;
import org.jspecify.annotations.Nullable;

/**
 * Names one piece of access, such as one tablet.
 *
 * @param id of the tablet, link or webhook; or of the account that has the PIN or the role
 * @param restaurantId where it is used; null if it is for the whole site
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccessEntry(AccessKind kind, String id, @Nullable String restaurantId) {
  public AccessEntry {
    Bounds.present("kind", kind);
    Bounds.required("id", id, Bounds.ID_CHARS);
    Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
  }

  /** A person has a role at each of their restaurants, but one PIN for all. */
  String grantKey() {
    return kind == AccessKind.STAFF || kind == AccessKind.OWNER
        ? ForcedStorageSchema.key("grant", kind.name(), String.valueOf(restaurantId), id)
        : ForcedStorageSchema.key("grant", kind.name(), id);
  }
}
