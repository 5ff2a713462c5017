/** An operator's calls to replica managers, which are no part of the public API. */
package grapevine.client.admin;
