/** The endpoints of API v1, including authentication, causal tokens and request validation. */
package grapevine.frontend.api;
