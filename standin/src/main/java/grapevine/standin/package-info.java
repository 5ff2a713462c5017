/**
 * A stand-in for Stripe that moves no money. It is written from Stripe's documentation and the
 * sources of its library, and shares no code with our client of Stripe. It refuses whatever it does
 * not know, so that a call that passes here uses only what is documented.
 */
package grapevine.standin;
