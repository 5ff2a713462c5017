/** Decides who is notified about an order, by e-mail and by push message. */
package grapevine.ordering.notifications;
