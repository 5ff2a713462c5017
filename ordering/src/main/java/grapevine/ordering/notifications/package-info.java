/** Who is told what about an order, by e-mail and by push. */
package grapevine.ordering.notifications;
