/**
 * Composes and sends email, with its rate limits, opt-outs and links, and reads restaurants'
 * mailing lists. The addresses are in the package {@code contacts}; facts here contain only keyed
 * hashes of them.
 */
package grapevine.ordering.mail;
