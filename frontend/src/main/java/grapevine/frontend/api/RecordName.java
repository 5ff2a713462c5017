package grapevine.frontend.api;

import grapevine.protocol.Dot;
import org.jspecify.annotations.NullMarked;

/** A log record as the API names it: by its origin's name, without the incarnation. */
@NullMarked
public record RecordName(String origin, long number) {
  public static RecordName of(Dot dot) {
    return new RecordName(dot.origin().name(), dot.n());
  }
}
