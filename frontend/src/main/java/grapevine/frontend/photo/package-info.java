/**
 * Converts an uploaded image file into a photo in several sizes. The package depends on neither
 * HTTP nor the cluster. Its entry point is {@link grapevine.frontend.photo.PhotoConverter}.
 */
package grapevine.frontend.photo;
