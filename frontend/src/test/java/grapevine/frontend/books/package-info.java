/**
 * Keeps the books of released versions as they are. {@link BooksRecorder} saves what a release has
 * stored and shown, and {@link ReleasedBooksTest} compares that with what today's code shows.
 */
@NullMarked
package grapevine.frontend.books;

import org.jspecify.annotations.NullMarked;
