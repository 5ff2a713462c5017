/**
 * E-mail: what the cluster writes, to whom it may write, and the links in its mails. The addresses
 * are in the feature {@code contacts}. Facts here hold only keyed hashes of them.
 */
package grapevine.ordering.mail;
