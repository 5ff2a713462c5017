/**
 * Makes the sizes of a photo from the file that a phone sends. It knows neither HTTP nor the
 * cluster. {@link grapevine.frontend.photo.PhotoMaker} is the way in.
 */
package grapevine.frontend.photo;
