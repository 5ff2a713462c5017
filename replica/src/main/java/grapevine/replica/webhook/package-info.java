/** Sends webhooks, and keeps calls to addresses that users give out of private networks. */
package grapevine.replica.webhook;
