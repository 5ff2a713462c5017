/**
 * What a restaurant reads from its orders' accounts: the ledger, takings and cash-ups by business
 * day, receipts and credit notes. The accounts themselves are in {@code books}.
 */
package grapevine.ordering.takings;
