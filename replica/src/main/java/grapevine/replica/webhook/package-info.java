/** Sends webhooks. */
package grapevine.replica.webhook;
