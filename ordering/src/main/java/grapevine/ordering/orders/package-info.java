/** Orders from basket to delivery: prices, times, statuses and reservations. */
package grapevine.ordering.orders;
