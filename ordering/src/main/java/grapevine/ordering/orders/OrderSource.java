package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where a customer's own order came from, so that unpaid orders can be counted. It is personal
 * data, and an erasure removes it.
 *
 * @param number a keyed hash of the telephone number; null if the order has none
 * @param network a keyed hash of the public address; null for a private one
 * @param regular whether the guest or account had completed an order at this restaurant
 * @param mark null if there is nothing to tell the kitchen
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderSource(
    @Nullable String number,
    @Nullable String network,
    boolean regular,
    @Nullable CustomerMark mark) {}
