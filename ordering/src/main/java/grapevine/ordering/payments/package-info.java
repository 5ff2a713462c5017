/**
 * An order's online payment: what is to be held, captured, released and refunded at the provider,
 * and what the provider has reported. The order's account, with the money from the door, is in
 * {@code books}.
 */
package grapevine.ordering.payments;
