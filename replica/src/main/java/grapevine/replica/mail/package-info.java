/** Sends the cluster's e-mail through the mail server that the operator has named. */
package grapevine.replica.mail;
