package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.books.Settlement;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a manager sees of an order when they settle a surprise from the provider.
 *
 * @param soldPence the price in the books
 * @param paidPence all payments, before any refund
 * @param givenBackPence what has really gone back, or is under way
 * @param owedPence what the refunds in the books exceed that by. It can be negative
 * @param disputedPence what the customer's bank has taken back
 * @param choices the most likely first. Empty if nothing waits to be settled
 * @param test true for a test order; else null
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SettlementOffer(
    long soldPence,
    long paidPence,
    long givenBackPence,
    long owedPence,
    long disputedPence,
    List<OrderPayment.Refunded> refunds,
    List<Settlement.Outcome> choices,
    @Nullable Boolean test) {}
