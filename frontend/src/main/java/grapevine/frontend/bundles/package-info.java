/**
 * Joins the scripts and the styles of each page into a few files, called bundles. Begin with {@link
 * grapevine.frontend.bundles.BundledPage}. Decision 34 says why no bundler does this.
 */
@NullMarked
package grapevine.frontend.bundles;

import org.jspecify.annotations.NullMarked;
