/** {@code grapevine kitchen} and {@code grapevine courier}: live views of orders, with commands. */
package grapevine.client.console;
