package grapevine.ordering.contacts;

import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import org.jspecify.annotations.NullMarked;

/**
 * A stored fact: a restore has removed this person's email address, because it was replaced or
 * removed after the backup. A restore makes only forced updates, so it cannot undo the {@link
 * SetEmail} itself.
 *
 * @param setAtMillis identifies that update. An address that the person enters later counts again
 */
@NullMarked
public record DroppedEmail(String person, long setAtMillis) {
  public static DroppedEmail of(SetEmail set) {
    return new DroppedEmail(set.person(), set.atMillis());
  }

  static String key(String person) {
    return ForcedStorageSchema.key("dropped-email", person);
  }

  public void store(ForcedState state) {
    state.keep(key(person), this);
  }
}
