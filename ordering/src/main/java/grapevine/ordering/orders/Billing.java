package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.payments.Checkout;
import grapevine.ordering.payments.PaymentMethod;

/**
 * How an order is to be paid, as the customer chose when it was placed. Needs feature level 6.
 *
 * @param method null if nobody has said how it is paid at the door
 * @param account as in {@link Checkout}; null unless it is paid online
 * @param returnUrl the same
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Billing(PaymentMethod method, String account, String returnUrl) {}
