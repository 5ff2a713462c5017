/**
 * Not part of what is released: any class here can change in any release. Sends calls to front
 * ends: fail-over, retries with the same key, the session and live streams.
 */
package grapevine.api.internal;
