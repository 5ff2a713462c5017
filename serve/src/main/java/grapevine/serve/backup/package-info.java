/**
 * Automatic backups, their weekly drill, and the restore from an emergency kit. restic encrypts,
 * sends and expires them.
 */
@NullMarked
package grapevine.serve.backup;

import org.jspecify.annotations.NullMarked;
