package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Marks a collection that staff have entered for a customer in the restaurant. If the order names a
 * payment method, it was paid when it was placed. Needs feature level 8.
 *
 * @param table the table's name; null if the customer takes the food away
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Counter(@Nullable String table) {
  public Counter {
    Bounds.optional("table", table, Bounds.NAME_CHARS);
  }

  public Channel channel() {
    return table == null ? Channel.COUNTER : Channel.TABLE;
  }
}
