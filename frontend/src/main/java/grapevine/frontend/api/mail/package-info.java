/**
 * The endpoints for email: a user's address, the links in emails, password resets and the list of
 * recent emails.
 */
package grapevine.frontend.api.mail;
