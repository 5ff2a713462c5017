/** Restaurants' sales reports by business day, and receipts. */
package grapevine.ordering.takings;
