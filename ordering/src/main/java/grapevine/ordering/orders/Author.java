package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A member of staff as the books show them, or a tablet on which nobody had signed in. Only the id
 * is stored. The name is looked up for each answer, because an account can be erased.
 *
 * @param name null until it is looked up, and if the account is unknown
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Author(String id, @Nullable String name) {
  public static @Nullable Author of(@Nullable String id) {
    return id == null ? null : new Author(id, null);
  }

  public static @Nullable Author named(@Nullable Author author, FactReader facts)
      throws CommittedState.Outdated {
    return author == null ? null : new Author(author.id, facts.nameOf(author.id).orElse(null));
  }
}
