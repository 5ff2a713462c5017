/** Accounts, their sessions, unique names, and who owns a restaurant. */
package grapevine.ordering.accounts;
