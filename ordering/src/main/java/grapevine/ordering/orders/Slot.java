package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A 15-minute time slot for which a restaurant accepts orders.
 *
 * @param at its begin in RFC 3339
 * @param ordersLeft null, and then not written, if the restaurant has no limit
 */
public record Slot(String at, @JsonInclude(JsonInclude.Include.NON_NULL) Integer ordersLeft) {}
