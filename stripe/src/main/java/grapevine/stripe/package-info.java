/**
 * The only package that uses the Stripe library. Replica managers call Stripe with the secret key.
 * Front ends only verify Stripe's events, with the webhook signing secrets.
 */
package grapevine.stripe;
