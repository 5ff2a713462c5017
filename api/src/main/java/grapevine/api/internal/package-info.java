/**
 * Sends calls to front ends, with fail-over, idempotent retries, sessions and event streams. This
 * package is not public API: any class here can change in any release.
 */
package grapevine.api.internal;
