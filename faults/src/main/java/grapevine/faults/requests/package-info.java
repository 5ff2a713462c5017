/**
 * Fuzzes the API: generates valid, almost valid and random requests from the OpenAPI contract. It
 * sends them to a running cluster over raw sockets, because HTTP clients refuse to send most of
 * them.
 */
package grapevine.faults.requests;
