/**
 * A stand-in (fake server) for Stripe that moves no money. It is written from Stripe's
 * documentation and the source of Stripe's library, and shares no code with Grapevine's Stripe
 * client. It rejects unknown calls and parameters, so a call that succeeds here uses only
 * documented features.
 */
package grapevine.standin;
