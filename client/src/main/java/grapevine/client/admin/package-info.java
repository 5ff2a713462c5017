/** An operator's calls to replica managers. These calls are not part of the public API. */
package grapevine.client.admin;
