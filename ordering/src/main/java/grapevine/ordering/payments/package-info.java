/** The book of money: what is held, taken, released and refunded for each order. */
package grapevine.ordering.payments;
