/** From the basket to the door: prices, times, statuses, and what an order reserves. */
package grapevine.ordering.orders;
