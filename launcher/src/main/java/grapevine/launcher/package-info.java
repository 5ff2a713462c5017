/**
 * What {@code launch.sh} does: it starts, shows, changes and stops one cluster on this machine. All
 * that it knows about the cluster is in the data directory. It uses only the JDK, so it runs before
 * any library is downloaded.
 */
package grapevine.launcher;
