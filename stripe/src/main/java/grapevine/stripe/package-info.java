/**
 * All that knows Stripe's library. Replica managers call Stripe with the secret key. Front ends
 * only check its events, with the secrets of the webhook.
 */
package grapevine.stripe;
