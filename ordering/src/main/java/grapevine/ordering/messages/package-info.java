/** Messages, inboxes and the notice board. */
package grapevine.ordering.messages;
