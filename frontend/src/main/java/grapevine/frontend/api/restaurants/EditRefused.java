package grapevine.frontend.api.restaurants;

import grapevine.frontend.http.ProblemCode;

/** Refuses an edit of a restaurant, and names the field that is wrong. */
final class EditRefused {
  private EditRefused() {}

  static void unless(boolean isValid, String pointer, String otherwise) {
    if (!isValid) {
      throw ProblemCode.EDIT_INVALID.refusedAt(pointer, otherwise);
    }
  }
}
