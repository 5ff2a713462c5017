package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.common.Json;
import grapevine.common.PermittedSubtypes;
import grapevine.protocol.Payload;

/**
 * A read-only request for data from the replicated state. If a query's answer depends on the time,
 * the query contains the time as {@code atMillis}. Replica managers do not read a clock to answer a
 * query, so any two of them give the same answer.
 *
 * @param <A> the type of a successful answer. A query that fails gets {@link Answer.NotFound} or
 *     {@link Answer.Invalid}
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "ask")
@PermittedSubtypes(Query.Declarations.class)
public interface Query<A extends Answer> {
  int DEFAULT_LIMIT = 20;
  int MAX_LIMIT = 100;

  /**
   * A replica manager in this process takes the query itself, and answers with an object too. The
   * bytes are for the other replica managers, so a shop with one machine never writes them.
   */
  default Payload toPayload() {
    return Payload.lazy(this, () -> Json.bytes(this));
  }

  /** The service that lists the queries and answers of all features. */
  interface Declarations extends PermittedSubtypes.Declarations {}
}
