/** The payment ledger: the amounts authorized, captured, released and refunded for each order. */
package grapevine.ordering.payments;
