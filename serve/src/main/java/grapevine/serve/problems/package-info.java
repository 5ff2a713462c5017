/** The list of problems, and the alerts about it. Nothing here needs a majority. */
@NullMarked
package grapevine.serve.problems;

import org.jspecify.annotations.NullMarked;
