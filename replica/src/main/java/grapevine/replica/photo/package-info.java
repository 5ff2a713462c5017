/**
 * The photos on a replica manager's disk. They are files beside the database, and never pass
 * through the log: the state holds only their hashes.
 */
package grapevine.replica.photo;
