package grapevine.ordering.grants;

import java.util.Optional;

/** A forced update that can give access. Front ends record who granted the entry. */
public interface GrantsAccess {
  /** Empty if this update gives none, as when it removes a person from the staff. */
  Optional<AccessEntry> granted();
}
