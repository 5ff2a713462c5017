/** Who has fetched the emergency kit, and the change of the cluster key that revokes it. */
@NullMarked
package grapevine.serve.key;

import org.jspecify.annotations.NullMarked;
