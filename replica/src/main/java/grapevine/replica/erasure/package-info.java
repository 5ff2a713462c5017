/** This member's part in erasures: it proposes their steps, and clears its files (R27 to R30). */
package grapevine.replica.erasure;
