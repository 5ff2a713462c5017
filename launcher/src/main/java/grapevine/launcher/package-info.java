/**
 * The implementation of {@code launch.sh}, which starts, inspects, changes and stops one cluster on
 * this machine. All its state is in the cluster's data directory. It uses only the JDK, so it can
 * run before any library is downloaded.
 */
package grapevine.launcher;
