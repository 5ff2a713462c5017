/**
 * {@code grapevine demo}: plays a whole evening of orders on a real cluster. Its people also cook
 * and deliver a newcomer's order.
 */
package grapevine.client.demo;
