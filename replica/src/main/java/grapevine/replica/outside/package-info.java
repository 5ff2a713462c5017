/**
 * Prevents requests to user-supplied URLs from reaching private networks (server-side request
 * forgery).
 */
package grapevine.replica.outside;
