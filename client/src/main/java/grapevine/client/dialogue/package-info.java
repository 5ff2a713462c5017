/**
 * {@code grapevine order}: one class for each step of the dialogue, from entering a postcode to
 * tracking the order.
 */
package grapevine.client.dialogue;
