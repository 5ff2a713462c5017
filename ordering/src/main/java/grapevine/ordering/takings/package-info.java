/** Restaurants' books: ledger entries, takings by business day, receipts and credit notes. */
package grapevine.ordering.takings;
