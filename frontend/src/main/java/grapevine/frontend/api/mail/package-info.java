/** E-mail: a person's address, the links in mails, the reset of a password, and the last mails. */
package grapevine.frontend.api.mail;
