/** Keeps the reservations of orders in line with their statuses. */
package grapevine.replica.reservation;
