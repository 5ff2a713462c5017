/**
 * The only place for email addresses, push subscriptions, saved delivery addresses and consents to
 * news. Each belongs to a <i>person</i>: an account's id, or else a guest's id.
 */
package grapevine.ordering.contacts;
