/** The client's commands, their shared options, and the terminal that they run in. */
package grapevine.client.command;
